import { type Config, loadConfig } from '@raft/config';
import { describe, expect, it } from 'vitest';
import { fileWith } from './support/files.js';
import { problemsOf, rejectionOf } from './support/problems.js';

/** The problems of a file, without its name. */
async function messagesOf(text: string, env = {}): Promise<string[]> {
  const file = fileWith(text);
  const { message } = await rejectionOf(file, { env });
  return message.replaceAll(`${file}:`, '').split('\n  ').slice(1);
}

describe('a wrong configuration', () => {
  it.each([
    ['max_voters: 3', 'autopilot.max_voters is 3, but must be greater than 1 and than autopilot.min_quorum (3)'],
    [
      'max_voters: 1, min_quorum: 0',
      'autopilot.max_voters is 1, but must be greater than 1 and than autopilot.min_quorum (0)',
    ],
  ])('with %s says why that limit of voters is too small', async (keys, problem) => {
    expect(await messagesOf(`node_id: a\nautopilot: { ${keys} }\n`)).toEqual([
      `2: ${problem}, or a dead voter could never be replaced`,
    ]);
  });

  it('is rejected with all problems at once, each with its line, value, rule and the likely key', async () => {
    const text = `consensus:
  bind_port: 70000
  heartbeatInterval: 5
  peers:
    - { id: node-1, address: 10.0.1.10, port: 7000 }
    - id: node-2
      adress: 10.0.1.11
      port: 7000
  raft:
    hartbeat_interval: 1s
    heartbeat_interval: 1s
    election_timeout_min: 1.5s
    election_timeout_max: 1h
    snapshot_interval: fast
    trailing_logs: \${TRAIL}
    log_cache_size: 4m
`;
    expect(await messagesOf(text, { RAFT_TRANSPORT__TYPE: 'quic' })).toEqual([
      '1: node_id is missing: it must be 1 to 128 letters, digits, dots, underscores or hyphens',
      '2: bind_port is 70000, but must be a whole number, from 0 to 65535',
      '3: heartbeatInterval is not a known key; did you mean raft.heartbeat_interval?',
      '6: peers[1].address is missing: it must be a host name or an IP address',
      '7: peers[1].adress is not a known key; did you mean peers[].address?',
      '10: raft.hartbeat_interval is not a known key; did you mean raft.heartbeat_interval?',
      '12: raft.election_timeout_min is 1500ms, but must be at least twice raft.heartbeat_interval (1s)',
      '14: raft.snapshot_interval is "fast", but must be a duration such as 150ms, 1s or 1h30m',
      '15: raft.trailing_logs must have the environment variable TRAIL, or a default: ${TRAIL:-default}',
      '16: raft.log_cache_size is "4m", but must be a number of bytes or a size such as 4MiB',
      'RAFT_TRANSPORT__TYPE: transport.type is "quic", but must be one of grpc, tcp, memory',
    ]);
  });

  it('is described in plain data, too', async () => {
    const file = fileWith('consensus:\n  node_id: a\n  raft:\n    pre_vot: 1\n');
    expect(await problemsOf(file)).toEqual([
      {
        path: 'raft.pre_vot',
        source: file,
        line: 4,
        value: '1',
        rule: 'be a known key',
        nearest: 'raft.pre_vote',
        message: `${file}:4: raft.pre_vot is not a known key; did you mean raft.pre_vote?`,
      },
    ]);
  });

  it.each([
    ['a: 1\n\tb: 2', '2: the file has a syntax error, but must be YAML or JSON: indent with spaces, not tabs'],
    [
      'consensus: { node_id: a',
      '1: the file has a syntax error, but must be YAML or JSON: check the indentation, and that every {',
    ],
    ['consensus: { node_id: a, node_id: b }', '1: the file has the key node_id twice (first on line 1)'],
    ['consensus:\n  node_id: *a', '2: the file has an alias without an anchor'],
    ['Consensus: { node_id: a }', '1: the file has no settings of a node, but must have a section named consensus'],
    ['', ' the file is empty'],
    ['# nothing\n---\n', ' the file is empty'],
    ['consensus: 5', '1: the file has no settings of a node'],
    ['node_id: a\nsecuirty: { enable_tls: true }', '2: secuirty is not a known key; did you mean security?'],
    ['consensus: { node_id: a, raft.pre_vote: no }', 'write each part of it as a key of its own'],
    ['consensus: { node_id: a, bind_port: $PORT }', 'write an environment variable as ${NAME}'],
    ['consensus: { node_id: a, bind_addr: "a:1", bind_port: 2 }', 'bind_addr has the port 1, but must agree with'],
    ['consensus: { node_id: a, raft: { snapshot_interval: 30d } }', 'must be a duration of at most 24d'],
    ['consensus: { node_id: a, peers: [10.0.0.1:1] }', 'peers[0] has no id, but must name the node_id'],
    ['consensus: { node_id: a, bind_port: 2, peers: [localhost:1] }', 'peers[0] has no id'],
    ['consensus: { node_id: a, "x\\e[2J": 1 }', 'x\\u001b[2J is not a known key'],
    ['consensus: { node_id: a, <<: 5 }', 'has a merge key (<<) without keys'],
    ['consensus: { node_id: a }\nextensions: { consensus: { node_id: b } }', '2: the file has both consensus: and'],
    ['consensus: { node_id: a, raft: 5 }', '1: raft is 5, but must be a group of keys'],
    ['consensus: { node_id: a, cluster_id: }', '1: cluster_id is empty, but must be text'],
    ['consensus: { node_id: a, storage: { sqlite: { path: x } } }', '1: storage.sqlite.path is not a known key'],
    ['consensus: { node_id: a, __proto__: { raft: 1 } }', '1: __proto__ is not a known key'],
  ])('%j is reported as: %s', async (text, expected) => {
    expect(await messagesOf(text)).toEqual([expect.stringContaining(expected)]);
  });

  it('names the variable that a wrong value comes from', async () => {
    const env = { RAFT_RAFT__PRE_VOTE: 'maybe', RAFT_RAFT__BEAT: '1' };
    const messages = (await problemsOf({ node_id: 'a' }, { env })).map(({ message }) => message);
    expect(messages).toEqual([
      'RAFT_RAFT__BEAT: raft.beat is not a known key',
      'RAFT_RAFT__PRE_VOTE: raft.pre_vote is "maybe", but must be true or false',
    ]);
  });

  it('may lack a named file only if that is optional, and the rest is enough', async () => {
    const file = '/nowhere/node.yaml';
    const missing = expect.objectContaining({ source: file, rule: 'exist' });
    const env = { RAFT_NODE_ID: 'a' };
    const requiring = (flag: string) => ({ ...env, RAFT_ADVANCED__REQUIRE_CONFIG: flag });
    expect(await problemsOf(file, { env })).toEqual([missing]);
    const advice = async (options) => (await problemsOf(file, { env, ...options }))[0].message;
    expect(await advice({})).toContain('set advanced.require_config to false');
    expect(await advice({ requireConfig: true })).not.toContain('require_config');
    expect(await problemsOf([fileWith('node_id: a'), file])).toEqual([missing]);
    expect(await problemsOf(file, { env: requiring('false'), requireConfig: true })).toEqual([missing]);
    expect(await problemsOf(file, { env: requiring('true'), requireConfig: false })).toEqual([missing]);
    expect(await problemsOf(file)).toEqual([missing, expect.objectContaining({ path: 'node_id' })]);
    for (const options of [{ env: requiring('false') }, { env, requireConfig: false }]) {
      expect(await loadConfig(file, options)).toMatchObject({ missing: [file], warnings: [] });
    }
  });
});

describe('a secret', () => {
  it.each([
    'security: { encryption_key: hunter2 }',
    'security: { cluster_secrt: hunter2 }',
    'security: { cluster_secret: !hunter2 }',
    'security: { cluster_secret: *hunter2 }',
    'security: { cluster_secret: |hunter2 }',
    'security: { cluster_secret: "\\hunter2" }',
    'security: { previous_encryption_keys: [hunter2] }',
    'security: { previous_encryption_keys: hunter2 }',
    'security: { cluster_secret:hunter2 }',
    'security: { cluster_secret: abc,hunter2 }',
    'security: { cluster_secret_file: hunter2 }',
    'security:\n    cluster_secret:hunter2',
    'security:\n    cluster_secret hunter2',
    'security: { key_file: "-----BEGIN\\nhunter2\\n-----END" }',
    'admin_api:\n    bind_addr: a\n      api_key=hunter2',
    'admin_api: { tokens: [{ hunter2: admin }, hunter2, { token: admin, role: hunter2 }] }',
    'auth: hunter2',
    'admin_api: { tokens: [{ token: hunter2, role: hunter }] }',
    'admin_api: { api_key: [hunter2], my_password: hunter2 }',
    'discovery: { type: "http://me:hunter2@host" }',
    'storage: { path: { dsn: hunter2 } }',
  ])('in %s is in no error', async (line) => {
    const error = await rejectionOf(fileWith(`consensus:\n  node_id: a\n  ${line}\n`));
    expect(`${error.stack}${JSON.stringify(error)}${String(error.cause)}`).not.toContain('hunter2');
  });
});

describe('the keys of a configuration', () => {
  const peer = (id: string, port = 1) => ({ id, address: 'host', port });

  it.each<[string, Omit<Config, 'node_id'>, string]>([
    ['peers', { peers: [peer('a'), peer('a', 2), peer('b', 3)] }, 'a different id'],
    ['peers', { peers: [peer('a'), peer('b'), peer('c', 3)] }, 'a different address and port'],
    ['peers', { peers: [peer('b')] }, 'contain this node, node_id (a)'],
    [
      'bootstrap_expect',
      { bootstrap_expect: 3, peers: [peer('a')], discovery: { type: 'dns' } },
      'when there are peers',
    ],
    ['bootstrap_expect', { bootstrap_expect: 3 }, 'when discovery.type (static) is static'],
    ['advertise_addr', { cluster_id: 'c', discovery: { type: 'consul' } }, 'not an address that other nodes can dial'],
    ['discovery.token', { discovery: { type: 'dns', token: 'x' } }, 'unless discovery.type (dns) is consul'],
    [
      'discovery.password',
      { cluster_id: 'c', discovery: { type: 'etcd', username: 'x' }, bind_addr: 'a' },
      'together with',
    ],
    ['raft.election_timeout_min', { raft: { heartbeat_interval: 501 } }, 'twice raft.heartbeat_interval (501ms)'],
    ['raft.election_timeout_max', { raft: { election_timeout_max: '1s' } }, 'more than raft.election_timeout_min (1s)'],
    ['raft.max_append_bytes', { raft: { max_append_bytes: '4MiB' } }, 'less than transport.max_message_size (4MiB)'],
    ['raft.max_command_bytes', { raft: { max_command_bytes: '4MiB' } }, '64KiB less than'],
    ['raft.snapshot_chunk_size', { raft: { snapshot_chunk_size: '4MiB' } }, '64KiB less than'],
    [
      'election.leader_stickiness',
      { election: { leader_stickiness: 800 }, advanced: { enable_leased_reads: true } },
      'or advanced.enable_leased_reads is true',
    ],
    [
      'election.leader_stickiness',
      { raft: { leader_lease_timeout: '1s' } },
      'at least raft.leader_lease_timeout (1s) × (1 + raft.max_clock_drift (1%)) when that lease is set',
    ],
    ['resilience.max_retry_delay', { resilience: { max_retry_delay: 50 } }, 'at least resilience.retry_delay (100ms)'],
    [
      'security.encryption_key',
      { security: { enable_encryption: true }, admin_api: { enabled: false } },
      'be set when',
    ],
    ['storage.postgres.dsn', { storage: { type: 'postgres' } }, 'be set when'],
    ['admin_api.api_key', { admin_api: { enable_auth: true } }, 'be set, or'],
    ['admin_api.allow_unauthenticated', { admin_api: { bind_addr: '0.0.0.0' } }, 'be true to listen on'],
    ['admin_api.tls.key_file', { admin_api: { tls: { cert_file: 'a' } } }, 'together with'],
    ['admin_api.tls.ca_file', { admin_api: { enable_auth: true, tls: { ca_file: 'a' } } }, 'unless there is'],
  ])('%s must fit the others: %j', async (path, config, rule) => {
    const problems = await problemsOf({ node_id: 'a', ...config });
    expect(problems).toEqual([expect.objectContaining({ path, rule: expect.stringContaining(rule) })]);
  });

  it('allow any leader_stickiness while no lease is used', async () => {
    const { config } = await loadConfig({ node_id: 'a', election: { leader_stickiness: 0 } }, { env: {} });
    expect(config.election.leader_stickiness).toBe(0);
  });

  it('need certificates for TLS, and an authority for both sides of it', async () => {
    const paths = async (security: Config['security']) =>
      (await problemsOf({ node_id: 'a', security })).map(({ path }) => path);
    expect(await paths({ enable_tls: true })).toEqual(['security.cert_file', 'security.key_file']);
    expect(await paths({ enable_mtls: true, cert_file: 'a', key_file: 'b' })).toEqual(['security.ca_file']);
  });
});
