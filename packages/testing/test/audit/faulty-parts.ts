import { setTimeout as sleep } from 'node:timers/promises';
import { serialize } from 'node:v8';
import {
  backend,
  context,
  discovery,
  encoding,
  file,
  type Kit,
  listing,
  retryingHttp,
  server,
  store,
  transport,
} from './kits.js';
import { piecesOf } from './memory-store.js';

export interface FaultyPart {
  /** In brackets: the kind of client that invites the mistake. */
  readonly part: string;
  readonly kit: Kit;
  /** Words of the name of the test that must fail. */
  readonly test: string;
  readonly says: RegExp;
  /** The mistake is that something never happens, so the kit has to wait for it. All others must fail without a wait. */
  readonly isSilent?: boolean;
}

function once<T>(results: Map<unknown, T>, key: unknown, make: () => T): T {
  if (!results.has(key)) results.set(key, make());
  return results.get(key);
}

export const faultyParts: readonly FaultyPart[] = [
  {
    part: 'a store that returns the first MiB of a range (DynamoDB)',
    kit: store((sound) => ({
      getRange: async (...args) => (await sound.getRange(...args)).filter(({ value }, n) => n * value.length < 2 ** 20),
    })),
    test: 'over 16 MiB',
    says: /4 of 68 pairs/,
  },
  {
    part: 'a store that reconnects without its lock (Redis, MySQL)',
    kit: server('writes without its lock'),
    test: 'lost its lock',
    says: /two stores write to one place/,
  },
  {
    part: 'a store that leaves its prefix out of the keys (Redis)',
    kit: server('ignores its place'),
    test: 'share no keys',
    says: /a key of another place/,
  },
  {
    part: 'a store that takes every connection error for a write that was not sent',
    kit: server('calls a lost response unavailable'),
    test: 'loses its response',
    says: /RAFT_STORAGE_UNAVAILABLE, but is there/,
  },
  {
    part: 'a store that caps a limit at 1,000 (S3)',
    kit: store((sound) => ({
      getRange: async (start, end, options) =>
        (await sound.getRange(start, end, options)).slice(0, options?.limit && 1_000),
    })),
    test: 'over 10,000',
    says: /1000 of 10013 pairs/,
  },
  {
    part: 'a store that limits before it reverses',
    kit: store((sound) => ({
      getRange: async (start, end, { limit }) => (await sound.getRange(start, end, { limit })).reverse(),
    })),
    test: 'a limit in reverse',
    says: /takes the largest keys/,
  },
  {
    part: 'a store that includes the end of a range (BETWEEN)',
    kit: store((sound) => ({
      getRange: (start, end, options) => sound.getRange(start, Uint8Array.of(...end, 0), options),
    })),
    test: 'includes its start',
    says: /excludes its end/,
  },
  {
    part: 'a store that sends a batch in requests of 100 (DynamoDB)',
    kit: store((sound) => ({
      async batch(ops) {
        for (const piece of piecesOf(ops, 100)) await sound.batch(piece);
      },
    })),
    test: 'a long batch',
    says: /atomic at any size/,
  },
  {
    part: 'a store that groups the steps of a batch by type (SQL)',
    kit: store((sound) => ({ batch: (ops) => sound.batch(ops.toSorted((a, b) => a.type.localeCompare(b.type))) })),
    test: 'the steps of a batch',
    says: /in their order/,
  },
  {
    part: 'a store that ignores trailing spaces in a key (MySQL)',
    kit: store((sound) => ({ get: (key) => sound.get(key.at(-1) === 32 ? key.subarray(0, -1) : key) })),
    test: 'keys are not text',
    says: /the key 6120/,
  },
  {
    part: 'a store that truncates values to a BLOB (MySQL)',
    kit: store((sound) => ({
      batch: (ops) => sound.batch(ops.map((op) => ({ ...op, value: op.value?.subarray(0, 65_535) }))),
    })),
    test: 'sizes of pages',
    says: /65536 bytes: the bytes differ/,
  },
  {
    part: 'a store that reads values as text (Redis)',
    kit: store((sound) => ({ get: async (key) => Buffer.from(Buffer.from(await sound.get(key)).toString()) })),
    test: 'all byte values',
    says: /the bytes differ/,
  },
  {
    part: 'a store that takes an empty value for none (Redis)',
    kit: store((sound) => ({ get: (key) => sound.get(key).then((value) => (value?.length ? value : undefined)) })),
    test: 'an empty value is',
    says: /nothing was found/,
  },
  {
    part: 'a store that reads on another connection of its pool',
    kit: store((sound) => ({ get: (key) => sleep(1).then(() => sound.get(key)) })),
    test: 'a get sees',
    says: /not those after it/,
  },
  {
    part: 'a store that uploads its writes concurrently (S3)',
    kit: store((sound) => ({
      set: (key, value) => sleep(value.length > 1_000 ? 20 : 0).then(() => sound.set(key, value)),
    })),
    test: 'does not overtake',
    says: /the later value/,
  },
  {
    part: 'a store that hands out the arrays of its cache',
    kit: store((sound, cache = new Map()) => ({ get: (key) => once(cache, String(key), () => sound.get(key)) })),
    test: 'a result of get does',
    says: /the next get/,
  },
  {
    part: 'a store that takes any error for a missing key (S3)',
    kit: store((sound) => ({ get: (key) => sound.get(key).catch(() => undefined) })),
    test: 'a failed read',
    says: /never passes for a missing record/,
  },
  {
    part: 'a store that ignores the errors of a pipeline (Redis)',
    kit: store((sound) => ({ batch: (ops) => sound.batch(ops).catch(() => {}) })),
    test: 'a failed write',
    says: /acknowledged, but is not there/,
  },
  {
    part: 'a store that writes on after a failure of unknown outcome',
    kit: store((sound) => ({
      batch: (ops) => sound.batch(ops).catch(() => Promise.reject(new Error('connection reset'))),
    })),
    test: 'a failed write',
    says: /stops all writes.*should have been rejected/,
  },
  {
    part: 'a store without a lock',
    kit: store((sound) => ({ open: () => sound.close().then(() => sound.open()) })),
    test: 'a second store',
    says: /should have been rejected/,
  },
  {
    part: 'a store that waits for its lock (MySQL)',
    kit: store((sound) => ({ open: () => sound.open().catch(() => new Promise(() => {})) })),
    test: 'a second store',
    says: /not wait for its lock/,
    isSilent: true,
  },
  {
    part: 'a store that gives its size as text (SQL)',
    kit: store(() => ({ allocatedBytes: async () => '4096' })),
    test: 'diskSpace',
    says: /allocatedBytes is the string/,
  },
  {
    part: 'a store that writes behind a torn end',
    kit: file('keeps a torn end'),
    test: 'has torn',
    says: /a torn write is cut off/,
  },
  {
    part: 'a store that logs a batch in pieces of 25',
    kit: file('splits batches'),
    test: 'has torn',
    says: /atomic at any size/,
  },
  {
    part: 'a store that commits a batch in pieces of 25 (DynamoDB)',
    kit: file('splits batches'),
    test: 'kills leave',
    says: /atomic at any size/,
  },
  {
    part: 'a store that deletes a range outside its transaction (Redis)',
    kit: file('deletes ranges first'),
    test: 'kills leave',
    says: /a batch must be atomic/,
  },
  {
    part: 'a store that acknowledges before it writes',
    kit: file('buffers writes'),
    test: 'kills leave',
    says: /was acknowledged, but/,
  },
  {
    part: 'a store that never syncs',
    kit: file('never syncs'),
    test: 'follows a sync',
    says: /without a sync/,
  },
  {
    part: 'a store that syncs before it writes',
    kit: file('syncs first'),
    test: 'follows a sync',
    says: /no sync of log followed the write/,
  },
  {
    part: 'a store that syncs another file',
    kit: file('syncs the directory'),
    test: 'follows a sync',
    says: /no sync of log followed the write/,
  },
  {
    part: 'a store that does not sync an empty batch',
    kit: file('skips empty batches'),
    test: 'follows a sync',
    says: /empty batch.*without a sync/,
  },
  {
    part: 'a transport that retries after a reset (HTTP)',
    kit: retryingHttp,
    test: 'connection breaks',
    says: /at most once/,
  },
  {
    part: 'a transport that retries after a timeout (HTTP)',
    kit: retryingHttp,
    test: 'falls silent',
    says: /at most once/,
  },
  {
    part: 'a transport that replays its topic to a restarted node (a broker)',
    kit: context((sound, topics) => {
      const topic = once(topics, sound.identity.nodeId, () => []);
      for (const delivery of topic) sound.onMessage(...delivery);
      return {
        onMessage(...delivery) {
          topic.push(delivery);
          sound.onMessage(...delivery);
        },
      };
    }),
    test: 'after a restart of its',
    says: /at most once/,
  },
  {
    part: 'a transport that deduplicates by content (a broker)',
    kit: transport((sound, seen) => ({
      send: (to, message) => once(seen, JSON.stringify(message), () => sound.send(to, message)),
    })),
    test: 'the node sends again',
    says: /1 of 2/,
  },
  {
    part: 'a transport that has one topic for all (a broker)',
    kit: transport((sound) => ({
      send(_, message) {
        for (const to of ['b', 'c']) sound.send(to, message);
      },
    })),
    test: 'its addressee',
    says: /only to its addressee/,
  },
  {
    part: 'a transport with a limit that it does not state (a broker)',
    kit: transport((sound) => ({
      send(to, message) {
        if (serialize(message).length < 2 ** 20) sound.send(to, message);
      },
    })),
    test: 'its property',
    says: /maxMessageBytes.*0 of 1/,
  },
  {
    part: 'a transport that compresses large messages in the background',
    kit: transport((sound) => ({
      send(to, message) {
        if (serialize(message).length < 10_000) sound.send(to, message);
        else setImmediate(() => sound.send(to, message));
      },
    })),
    test: 'large and small',
    says: /once and in order/,
  },
  {
    part: 'a transport whose schema lacks waivesLease',
    kit: encoding((value, key) => (key === 'waivesLease' ? undefined : value)),
    test: 'every type',
    says: /waivesLease was sent as/,
  },
  {
    part: 'a transport whose schema lacks origin',
    kit: encoding((value, key) => (key === 'origin' ? undefined : value)),
    test: 'every type',
    says: /origin was sent as/,
  },
  {
    part: 'a transport whose schema lacks promote',
    kit: encoding((value, key) => (key === 'promote' ? undefined : value)),
    test: 'every type',
    says: /promote was sent as/,
  },
  {
    part: 'a transport that omits null',
    kit: encoding((value) => value ?? undefined),
    test: 'zero, false',
    says: /oldVoters was sent as null/,
  },
  {
    part: 'a transport that omits zero',
    kit: encoding((value) => (value === 0 ? undefined : value)),
    test: 'zero, false',
    says: /was sent as 0/,
  },
  {
    part: 'a transport with rounds of 32 bits',
    kit: encoding((value, key) => (key === 'round' ? value >>> 0 : value)),
    test: 'zero, false',
    says: /round was sent as/,
  },
  {
    part: 'a transport that leaves blocks as bytes',
    kit: encoding((value) => value?.bytes ?? value),
    test: 'every type',
    says: /must arrive as an EntryBlock/,
  },
  {
    part: 'a transport that revives only Buffers (JSON)',
    kit: encoding((value) => (value?.constructor === Uint8Array ? { ...value } : value)),
    test: 'zero, false',
    says: /must arrive as a Uint8Array/,
  },
  {
    part: 'a transport that remembers a sender by its id',
    kit: context((sound, senders) => ({
      onMessage: (from, message) =>
        sound.onMessage(
          once(senders, from.id, () => from),
          message,
        ),
    })),
    test: 'states the incarnation',
    says: /a wiped node would pass/,
  },
  {
    part: 'a transport that splits a subject at dots (a broker)',
    kit: context((sound) => ({
      onMessage: (from, message) => sound.onMessage({ ...from, id: from.id.split('.')[0] }, message),
    })),
    test: 'ids with dots',
    says: /keeps ids/,
  },
  {
    part: 'a transport that ignores the cluster id',
    kit: context((sound) => ({ identity: { ...sound.identity, clusterId: 'any' } })),
    test: 'of another cluster',
    says: /the handshake must reject/,
  },
  {
    part: 'a transport that reports only the first loss',
    kit: context((sound, lost) => ({
      onUnreachable: (id, reason) => once(lost, id, () => sound.onUnreachable(id, reason)),
    })),
    test: 'keeps reporting',
    says: /must report later losses/,
    isSilent: true,
  },
  {
    part: 'a transport that adds a route for each addPeer (a broker)',
    kit: transport((sound, _, routes = []) => ({
      addPeer(peer) {
        routes.push(peer.id);
        sound.addPeer(peer);
      },
      send(to, message) {
        for (const id of routes) if (id === to) sound.send(to, message);
      },
    })),
    test: 'with the same address',
    says: /delivers once to a peer/,
  },
  {
    part: 'a transport that closes its shared client with one peer (HTTP)',
    kit: transport((sound, closed) => ({
      removePeer: () => void closed.set(sound, true),
      send(to, message) {
        if (closed.has(sound)) throw new Error('the client is closed');
        sound.send(to, message);
      },
    })),
    test: 'forgets only',
    says: /reaches the others/,
  },
  {
    part: 'a transport that wrongly states copiesMessages',
    kit: transport(() => ({ copiesMessages: true })),
    test: 'has copied',
    says: /arrived with other bytes/,
  },
  {
    part: 'a transport that ends a flush for each lane',
    kit: transport(() => ({
      flush(done) {
        done();
        done();
      },
    })),
    test: 'each flush',
    says: /called done twice/,
  },
  {
    part: 'a transport whose flush waits for a drain',
    kit: transport(() => ({ flush() {} })),
    test: 'each flush',
    says: /must call done with nothing to send/,
    isSilent: true,
  },
  {
    part: 'a discovery that reads only the first page',
    kit: listing((nodes) => nodes.slice(0, 100)),
    test: 'many pages',
    says: /100 of 128 nodes/,
  },
  {
    part: 'a discovery that splits an address at colons',
    kit: listing((nodes) => nodes.map((node) => ({ ...node, address: node.address.split(':')[0] }))),
    test: 'any id',
    says: /IPv6 address as it was registered/,
  },
  {
    part: 'a discovery that gives ports as text (Redis)',
    kit: listing((nodes) => nodes.map((node) => ({ ...node, port: String(node.port) }))),
    test: 'any id',
    says: /port: '7000'/,
  },
  {
    part: 'a discovery that takes an error for an empty list',
    kit: backend((sound) => ({
      view: (...args) => sound.view(...args).catch(() => ({ nodes: [], position: 'latest' })),
    })),
    test: 'passes an outage',
    says: /getNodes must reject/,
  },
  {
    part: 'a discovery whose watch takes an error for an empty list',
    kit: backend((sound) => ({
      view: (signal, after) =>
        sound.view(signal, after).catch((error) => (after ? { nodes: [], position: after } : Promise.reject(error))),
    })),
    test: 'no removal',
    says: /a registered node as removed/,
  },
  {
    part: 'a discovery that takes an error for a missing record',
    kit: backend((sound) => ({
      bootstrapRecord: { ...sound.bootstrapRecord, read: () => sound.bootstrapRecord.read().catch(() => null) },
    })),
    test: 'passes an outage',
    says: /read must reject/,
  },
  {
    part: 'a discovery whose record ends with its session',
    kit: backend((_, server) => ({
      async close() {
        server.record = null;
      },
    })),
    test: 'bootstrap record',
    says: /after the writer has stopped/,
  },
  {
    part: 'a discovery that deletes the whole hash when it stops (Redis)',
    kit: backend((_, { nodes }) => ({ close: async () => nodes.clear() })),
    test: 'only its own registration',
    says: /no longer listed/,
  },
  {
    part: 'a discovery that renews no registration (Redis)',
    kit: backend((sound) => ({ put: (self) => sound.put(self).then(() => void setTimeout(sound.remove, 20)) })),
    test: 'renews',
    says: /beyond its time to live/,
  },
  {
    part: 'a discovery that merges into the old registration (Redis)',
    kit: backend((sound, { nodes }) => ({
      put: (self) => sound.put({ ...self, metadata: { ...nodes.get(self.id)?.metadata, ...self.metadata } }),
    })),
    test: 'reports metadata',
    says: /its replacement/,
  },
  {
    part: 'a discovery that caches its list (HTTP)',
    kit: discovery((sound, cache = new Map()) => ({ getNodes: () => once(cache, 'list', sound.getNodes) })),
    test: 'listed before',
    says: /shows a registration at once/,
  },
  {
    part: 'a discovery that remembers a failed start',
    kit: discovery((sound, cache = new Map()) => ({ start: () => once(cache, 'start', sound.start) })),
    test: 'can repeat',
    says: /start must work again/,
    isSilent: true,
  },
  {
    part: 'a discovery whose watch ignores its signal',
    kit: discovery((sound) => ({ watch: () => sound.watch() })),
    test: 'whose signal aborts',
    says: /a watch must end when/,
    isSilent: true,
  },
];
