/** @typedef {import('./checkout.mjs').Loader} Loader */

/**
 * A frame as a release sends it. Bytes are base64.
 * @typedef {object} GoldenFrame
 * @property {string} name
 * @property {keyof typeof import('@raft/wire/transport').FrameKind} kind
 * @property {boolean} deflated
 * @property {unknown} value  What was encoded, in the form of `plain`; null for a frame that has no structure.
 * @property {string} payload
 * @property {string} tcp
 * @property {string} grpc
 */

/** @param {Uint8Array} bytes */
export const base64 = (bytes) => Buffer.from(bytes).toString('base64');

/**
 * A message as JSON data: bytes become base64, and a block of entries becomes its entries.
 * @param {unknown} value
 * @returns {unknown}
 */
export function plain(value) {
  if (typeof value !== 'object' || value === null) return value;
  if (value instanceof Uint8Array) return base64(value);
  if (Array.isArray(value)) return value.map(plain);
  if ('entries' in value && typeof value.entries === 'function') return plain(value.entries());
  return Object.fromEntries(Object.entries(value).map(([name, field]) => [name, plain(field)]));
}

/**
 * One message of every type, with a value other than the default in every field that can have one.
 * @param {Loader} load
 * @returns {Promise<import('@raft/core').Message[]>}
 */
async function sampleMessages(load) {
  const { EntryBlock, EntryType } = await load('core/index');
  const { decodeMessage, encodeMessage } = await load('wire/index');
  const data = Buffer.from('{"type":"set","key":"a","value":1}');
  const trace = `00-${'a1'.repeat(16)}-${'b2'.repeat(8)}-01`;
  const times = { clusterTime: 12_345, wallTime: 1_700_000_000_000 };
  const proposals = [EntryType.normal, EntryType.config, EntryType.noop, EntryType.barrier, EntryType.session].map(
    (type) => ({ type, data }),
  );
  const blocks = [
    EntryBlock.encode(11, 6, times, proposals),
    EntryBlock.encode(11 + proposals.length, 7, times, [{ type: EntryType.normal, data, trace }]),
  ];
  if ('control' in EntryType) {
    const wake = { type: EntryType.control, data: Buffer.from('{"kind":"wake"}') };
    blocks.push(EntryBlock.encode(12 + proposals.length, 7, times, [wake]));
  }
  /** @param {number} n */
  const member = (n) => ({ id: `n${n}`, address: `10.0.0.${n}`, port: 7000 + n, incarnation: `incarnation-${n}` });
  const members = [member(1), { ...member(2), metadata: { zone: 'a' } }, { ...member(3), promote: true }];
  const roles = { voters: ['n1', 'n2'], oldVoters: ['n1'], learners: ['n3'], removed: ['n0'] };
  const configuration = { members, ...roles, origin: 'cluster-uuid' };
  const content = { clusterTime: 12_345, size: 4_096, checksum: 0xfedcba98, created: times.wallTime };
  const snapshot = { index: 2 ** 40, term: 6, configuration, configurationIndex: 9, ...content };
  const [term, round, id] = [7, 300, 2 ** 33];
  /** @type {import('@raft/core').Message} */
  const commitOnly = {
    type: 'appendRequest',
    term,
    prevIndex: 10,
    prevTerm: 5,
    commit: 9,
    round,
    blocks: [],
    isCommitOnly: true,
  };
  /** @type {import('@raft/core').Message} */
  const waiver = { type: 'heartbeatRequest', term, commit: 9, round, waivesLease: true };
  return [
    ...('waivesLease' in Object(decodeMessage(encodeMessage(waiver))) ? [waiver] : []),
    ...('isCommitOnly' in Object(decodeMessage(encodeMessage(commitOnly))) ? [commitOnly] : []),
    { type: 'voteRequest', term, preVote: true, transfer: false, lastIndex: 2 ** 40, lastTerm: 6 },
    { type: 'voteRequest', term, preVote: false, transfer: true, lastIndex: 1, lastTerm: 6 },
    { type: 'voteResponse', term, preVote: true, granted: false },
    { type: 'voteResponse', term, preVote: false, granted: true },
    { type: 'appendRequest', term, prevIndex: 10, prevTerm: 5, commit: 9, round, blocks },
    { type: 'appendResponse', term, round, accepted: true, index: 16, hintIndex: 0, hintTerm: 0 },
    { type: 'appendResponse', term, round, accepted: false, index: 10, hintIndex: 8, hintTerm: 4 },
    { type: 'heartbeatRequest', term, commit: 9, round },
    { type: 'heartbeatResponse', term, round, stickinessMs: 150 },
    { type: 'snapshotRequest', term, round, snapshot, offset: 1_024, data },
    { type: 'snapshotResponse', term, round, snapshotIndex: 2 ** 40, offset: 4_096, installed: true },
    { type: 'timeoutNowRequest', term },
    { type: 'readIndexRequest', term, id },
    { type: 'readIndexResponse', term, id, index: 16 },
    { type: 'proposeRequest', term, id, commands: [{ data, trace, session: true }] },
    { type: 'proposeResponse', term, id, firstIndex: 17, error: '{"code":"RAFT_NOT_LEADER"}' },
    { type: 'callRequest', id, method: 'admit', body: '{"id":"n3"}' },
    { type: 'callResponse', id, body: '{"index":9}', error: '{"code":"RAFT_TIMEOUT"}' },
    { type: 'formation', phase: 'propose', state: 'accepted', proposal: { id: 'p1', members }, peers: ['n1', 'n2'] },
  ];
}

/**
 * Every kind of frame, in the framing of both transports.
 * @param {Loader} load
 * @returns {Promise<GoldenFrame[]>}
 */
export async function writeFrames(load) {
  const wire = { ...(await load('wire/index')), ...(await load('wire/internal')) };
  const { FrameKind } = await load('wire/transport/index');
  const [tcp, grpc] = await Promise.all([load('transport-tcp/frame'), load('transport-grpc/frame')]);
  /** @type {GoldenFrame[]} */
  const frames = [];
  /** @type {(name: string, kind: GoldenFrame['kind'], value: unknown, payload: Uint8Array, deflated?: boolean) => void} */
  const add = (name, kind, value, payload, deflated = false) => {
    /** @param {Pick<typeof tcp, 'sealFrame'> & { headerBytes: number }} framing */
    const sealed = ({ headerBytes, sealFrame }) => {
      const frame = Buffer.concat([Buffer.alloc(headerBytes), payload]);
      sealFrame(frame, FrameKind[kind], deflated);
      return base64(frame);
    };
    const bytes = { payload: base64(payload), tcp: sealed(tcp), grpc: sealed(grpc) };
    frames.push({ name, kind, deflated, value: plain(value), ...bytes });
  };

  const limits = { maxMessageBytes: 4_194_304, maxCommandBytes: 1_048_576 };
  const nonce = Buffer.alloc(16, 9);
  const common = { features: [wire.deflateFeature], clusterId: 'golden', session: 'boot-1', limits, nonce };
  for (const lane of /** @type {const} */ (['control', 'log', 'snapshot'])) {
    const from = { nodeId: 'n1', incarnation: 'incarnation-1', address: '10.0.0.1', port: 7001 };
    const handshake = { ...common, ...from, versions: wire.supportedVersions, targetId: 'n2', lane, channel: 'c1' };
    add(`handshake (${lane})`, 'handshake', handshake, wire.encodeHandshake(handshake));
  }
  const reasons = /** @type {const} */ ([
    'version',
    'cluster',
    'target',
    'identity',
    'limit',
    'authentication',
    'other',
  ]);
  for (const refusal of [null, ...reasons.map((reason) => ({ reason, message: 'rejected' }))]) {
    const reply = { ...common, version: wire.supportedVersions.max, nodeId: 'n2', incarnation: 'i2', refusal };
    add(`reply (${refusal?.reason ?? 'accepted'})`, 'handshakeReply', reply, wire.encodeHandshakeReply(reply));
  }
  for (const message of await sampleMessages(load)) {
    const payload = wire.encodeMessage(message);
    add(message.type, 'message', message, payload);
    if (message.type !== 'appendRequest') continue;
    add(`${message.type} (deflated)`, 'message', message, await wire.compressMessage(payload, 6), true);
  }
  for (const kind of /** @type {const} */ (['ping', 'pong', 'renew'])) add(kind, kind, null, Buffer.of());
  add('proof', 'proof', null, Buffer.alloc(32, 5));
  return frames;
}
