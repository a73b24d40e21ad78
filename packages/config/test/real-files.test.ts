import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { createNode, type LoadOptions, loadConfig } from '@raft/config';
import { describe, expect, it, onTestFinished } from 'vitest';
import { Sum } from '../../../tooling/vitest/sum.ts';
import { fileWith, fixture, temporaryDirectory } from './support/files.js';
import { rejectionOf } from './support/problems.js';

const head = 'consensus:\n  node_id: n1\n';
const clean = `${head}  peers:\n    - { id: n1, address: 127.0.0.1, port: 26101 }\n`;

async function load(text: string | Uint8Array, options: LoadOptions = {}) {
  const file = fileWith(text);
  const { warnings, ...loaded } = await loadConfig(file, { env: {}, ...options });
  return { ...loaded, warnings: warnings.map(({ message }) => message.replace(`${file}:`, '')) };
}

/** The problems of a file. Each must begin with the file's name, which is removed. */
async function errorsOf(text: string | Uint8Array, options?: LoadOptions): Promise<string[]> {
  const file = fileWith(text);
  const lines = (await rejectionOf(file, options)).message.split('\n  ').slice(1);
  expect(lines.filter((line) => !line.startsWith(`${file}:`))).toEqual([]);
  return lines.map((line) => line.slice(file.length + 1));
}

const like = (...patterns: string[]) => patterns.map((pattern) => expect.stringContaining(pattern));

describe('a file is read like the clean one', () => {
  const json = '"consensus": {\n "node_id":"n1",\n "peers":[{"id":"n1","address":"127.0.0.1","port":26101}]}';

  it.each([
    ['in UTF-16', Buffer.from(`\ufeff${clean}`, 'utf16le')],
    ['in big-endian UTF-16', Buffer.from(`\ufeff${clean}`, 'utf16le').swap16()],
    ['with a byte order mark and CRLF', `\ufeff${clean.replaceAll('\n', '\r\n')}`],
    ['with CR as its line end', `# a\n${clean}`.replaceAll('\n', '\r')],
    ['with no-break spaces inside of text', `${clean}# a\u00a0: b\napp: { a: Oui\u00a0!, b: "\u00a0" }\n`],
    ['as JSON with a comment', `{\n // c\n ${json}}`],
    ['as JSON with block comments and a trailing comma', `/* a: "b\n*/\t{${json}, /* it's */ "url": "a://b",\n}`],
    ['with empty sections', `${clean}  raft:\n  security:\n  observability:\n    logging:\n`],
    ['with a peer as host:port', `${head}  peers: ["127.0.0.1:26101"]\n`],
    ['with peers by id', `${head}  peers:\n    n1: 127.0.0.1:26101\n`],
    ['with the port in the address too', `${head}  peers: [{id: n1, address: "127.0.0.1:26101", port: 26101}]\n`],
    ['with a variable in braces', `${head}  peers:\n    - { id: n1, address: \${H}, port: \${P:-\${Q:-26101}} }\n`],
    ['with document markers', `---\n${clean}---\n# the end\n`],
    ['beside an unrelated document', `kind: Service\n---\n${clean}`],
    ['with typographic quotes', clean.replaceAll('n1', '“n1”')],
    ["beside an application's sections", `${clean}storage: { type: s3, bucket: b }\nsecurity: { jwt: x }\nport: 1\n`],
    ['with top-level anchors', `raft: &r { pre_vote: true }\nnode_id: &n n1\n${clean.replace('n1', '*n')}  raft: *r\n`],
  ])('%s', async (_, text) => {
    const { config, warnings } = await load(text, { env: { H: '127.0.0.1' } });
    expect(config).toEqual((await load(clean)).config);
    expect(warnings).toEqual([]);
  });
});

describe('a file is rejected, with its line and the cause,', () => {
  it.each([
    [
      'for a section beside consensus',
      `${head}security:\n  enable_encryption: true\n  encryption_key: "\${CONSENSUS_ENCRYPTION_KEY}"\n`,
      '3: security is outside consensus: and has no effect there, but must be moved to consensus.security',
    ],
    ['for a misspelt one', `${head}Securty: { enable_tsl: true, other: 1 }\n`, '3: Securty is outside consensus'],
    ['for a nested one', `${head}observability: { logging: { level: debug } }\n`, '3: observability is outside'],
    ['for a key beside consensus', `${head}peers: [n1=a:1]\n`, '3: peers is outside consensus'],
    [
      'for a section beside extensions.consensus',
      'extensions:\n  consensus: { node_id: a }\n  storage: { path: /data }\n',
      '3: extensions.storage is outside extensions.consensus',
    ],
    [
      'for a second document',
      `${head}---\nconsensus:\n  admin_api: { enable_auth: true, api_key: long-enough-secret-123 }\n`,
      '4: the file has settings in more than one YAML document',
    ],
    [
      'for a section in a second document',
      `${head}---\nsecurity: { enable_tls: true }\n`,
      '4: the file has settings in',
    ],
    [
      'for Latin-1',
      Buffer.from(`${clean}  cluster_id: Köln\n  storage: {path: données}\n`, 'latin1'),
      ' the file is not UTF-8, but must be saved as UTF-8',
    ],
    ['for UTF-16 without its mark', Buffer.from(clean, 'utf16le'), 'UTF-16 without a byte order mark'],
    ['for UTF-16 that is cut off', Buffer.from(`\ufeff${clean}`, 'utf16le').subarray(0, -1), 'saved as UTF-8'],
    ['for no-break spaces as indentation', `${head}\u00a0\u00a0security: {}\n`, '3: the file has a no-break space'],
    ['for a no-break space after a colon', `${head}  cluster_id:\u00a0a\n`, '3: the file has a no-break space'],
    ['for a zero-width space after a value', `${head}  cluster_id: a\u200b\n`, '(U+200B)'],
    ['for the mark of an appended file', `${head}\ufeffsecurity: {}\n`, '(U+FEFF)'],
    ['for a Markdown fence', `\`\`\`yaml\n${clean}\`\`\`\n`, '1: the file begins with a Markdown fence'],
    ['for binary data', Buffer.from([1, 2, 3, 0, 5]), ' the file is binary'],
    [
      'for an unset variable in braces',
      `${head}  peers:\n    - { id: n1, address: \${H}, port: 1 }\n`,
      '4: peers[0].address must have the environment variable H',
    ],
    [
      'for an alias of itself',
      'consensus: &a\n  node_id: n1\n  raft: *a\n',
      '3: the file has an alias that contains itself, but must stay within the limit',
    ],
  ])('%s', async (_, text, expected) => {
    expect(await errorsOf(text)).toEqual(like(expected));
  });

  it("for Forge's tuning blocks appended to its main file", async () => {
    const main = readFileSync(fixture('extension.yaml'), 'utf8');
    const blocks =
      'raft:\n  heartbeat_interval: 500ms\ntransport:\n  compression_level: 6\nstorage:\n  max_batch_size: 5000\nsecurity:\n  enable_encryption: true\n';
    const moves = ['raft', 'transport', 'storage', 'security'].map((name) => `moved to extensions.consensus.${name}`);
    expect(await errorsOf(main + blocks)).toEqual(like(...moves));
  });

  it('for a directory', async () => {
    const directory = temporaryDirectory();
    expect((await rejectionOf(directory)).message).toContain(`${directory}: the file is a directory`);
  });
});

describe('a value whose meaning is in doubt is an error', () => {
  const errorOf = async (env) => (await rejectionOf(fileWith(clean), { env })).message;

  it('if it is $NAME without braces', async () => {
    const text = `${clean}  storage: { path: ~/data }\n  admin_api:\n    enable_auth: true\n    api_key: $ADMIN_KEY\n`;
    expect(await errorsOf(text)).toEqual(
      like('8: admin_api.api_key is taken as literal text, but must use ${ADMIN_KEY}'),
    );
    expect(await errorsOf(text.replace('$ADMIN_KEY', '$hunter2'))).toEqual(like('must use ${NAME}'));
    expect(await errorsOf(`${clean}  storage: { path: $DATA/raft }`)).toEqual(like('must use ${DATA}'));
    const { config, warnings } = await load(text.replace('$ADMIN_KEY', 'pa$sword'), { env: { HOME: '/home/me' } });
    expect([config.storage.path, warnings]).toEqual([join('/home/me', 'data'), []]);
  });

  it('if a duration in a file or variable has no unit, unless it is 0', async () => {
    const raft = '  raft: {heartbeat_interval: 1, election_timeout_min: "150"}\n';
    expect(await errorsOf(clean + raft)).toEqual(like('1ms, or 1s for seconds', '150ms, or 150s for seconds'));
    expect(await errorOf({ RAFT_BACKUP__INTERVAL: '3600000' })).toContain('must have a unit');
    expect((await load(`${clean}  raft: { snapshot_interval: 0 }`)).config.raft.snapshot_interval).toBe(0);
  });

  it('if the interval of backups in code could be seconds', async () => {
    const loadWith = (interval) =>
      loadConfig([fileWith(clean), { raft: { heartbeat_interval: 20 }, backup: { interval } }], { env: {} });
    await expect(loadWith(3_600)).rejects.toThrow('3600ms, or 3600s for seconds');
    const { config } = await loadWith(3_600_000);
    expect([config.raft.heartbeat_interval, config.backup.interval]).toEqual([20, 3_600_000]);
  });

  it.each([
    ['"/data"', 'includes its quotation marks'],
    ['/data/raft ', 'begins or ends with white space'],
  ])('if a new path is %j', async (path, expected) => {
    expect(await errorOf({ RAFT_STORAGE__PATH: path })).toContain(`storage.path ${expected}`);
  });

  it('if a variable misses the path of the store, and nothing else sets it', async () => {
    const env = { RAFT_STORAGE_PATH: '/data' };
    expect(await errorOf(env)).toContain('must be named RAFT_STORAGE__PATH');
    expect((await load(`${clean}  storage: { path: /data }`, { env })).warnings).toEqual(like('is ignored'));
  });
});

describe('a value is kept, with a warning,', () => {
  it('if it is a path in doubt that exists', async () => {
    const path = join(temporaryDirectory(), 'data ');
    mkdirSync(path);
    const { config, warnings } = await load(clean, { env: { RAFT_STORAGE__PATH: path } });
    expect([config.storage.path, warnings]).toEqual([path, like('ends with white space')]);
  });

  it('if it names a directory ~ that already has data', async () => {
    const here = process.cwd();
    process.chdir(temporaryDirectory());
    try {
      mkdirSync('~/data', { recursive: true });
      const { config, warnings } = await load(`${clean}  storage: { path: ~/data }\n`);
      expect([config.storage.path, warnings]).toEqual(['~/data', like('refers to a directory named ~')]);
    } finally {
      process.chdir(here);
    }
  });

  it('if its data is in a directory whose name ends with the line end of a variable', async () => {
    const path = join(temporaryDirectory(), 'data\n');
    mkdirSync(path);
    const { config, warnings } = await load(clean, { env: { RAFT_STORAGE__PATH: path } });
    expect([config.storage.path, warnings]).toEqual([path, like('exists with a line end')]);
  });

  it.each([
    ['  cluster_id: “orders”', {}, 'cluster_id includes its quotation marks'],
    ['', { RAFT_CLUSTER_ID: '"orders"' }, 'cluster_id includes its quotation marks'],
    ['', { RAFT_CLUSTER_ID: 'orders ' }, 'cluster_id begins or ends with white space'],
    ['  admin_api: { enable_auth: on, api_key: a\u200bb }', {}, 'api_key contains a control character or an invisible'],
    ['discovery: { service_name: shop, backend: mdns }', {}, 'discovery is outside consensus'],
    ['health: { enabled: false }', {}, 'health is outside consensus'],
    ['enable_tls: true', {}, 'moved to consensus.security.enable_tls'],
  ])('for %j %j', async (line, env, expected) => {
    expect((await load(clean + line, { env })).warnings).toEqual(like(expected));
  });
});

it('a session may last 30 days', async () => {
  expect((await load(`${clean}  raft: {session_ttl: 30d}\n`)).config.raft.session_ttl).toBe(30 * 86_400_000);
});

it('certificates that cannot be read are named on request', async () => {
  const text = `${clean}  security: {enable_mtls: true, cert_file: /nope/a, key_file: /nope/b, ca_file: /nope/c}\n`;
  const named = like(...['a', 'b', 'c'].map((name) => `_file is "/nope/${name}", which does not exist`));
  expect((await load(text, { checkFiles: 'note' })).warnings).toEqual(named);
  expect(await errorsOf(text, { checkFiles: 'error' })).toEqual(named);
});

it.each([
  ['raft-1', ['raft-0.raft.svc:1', 'raft-1.raft.svc:1', 'raft-2.raft.svc:1'], ['raft-0', 'raft-1', 'raft-2']],
  ['10.0.0.1', ['10.0.0.1:1', '10.0.0.2:1', 'c@[::1]:1'], ['10.0.0.1', '10.0.0.2', 'c']],
])('peers without ids are named as the node %s is', async (id, peers, ids) => {
  const { config } = await load(`node_id: ${id}\npeers: ${JSON.stringify(peers)}`);
  expect(config.peers.map((peer) => peer.id)).toEqual(ids);
});

describe("an application's section", () => {
  const sections = { http: { port: 'port', timeout: 'duration' }, storage: { path: 'text' } } as const;

  it('is read by the same rules', async () => {
    const text = `http:\n  port: \${PORT:-26021}\n  timeout: 2 s\nstorage: { path: 007 }\n${head}`;
    const loaded = await load(text, { sections });
    expect(loaded.sections).toEqual({ http: { port: 26_021, timeout: 2_000 }, storage: { path: '007' } });
  });

  it('has its problems reported with the others', async () => {
    expect(await errorsOf(`http:\n  prot: 1\n  port: 0\n${head}  raft: 5`, { sections })).toEqual(
      like('2: http.prot is not a known key', '3: http.port must be a whole number', '6: raft is 5'),
    );
  });

  it('does not bring a secret into a syntax error', async () => {
    const text = `http: { port: 26021 }\n${head}  admin_api:\n    api_key: TOPSECRET-0123456789\n   bind_port: 26221\n`;
    const errors = await errorsOf(text, { sections });
    expect(errors).toEqual(like('6: the file has a syntax error'));
    expect(errors.join()).not.toContain('TOPSECRET');
  });
});

describe('a variable that sets nothing', () => {
  it.each([
    ['RAFT_SECURITY_ENABLE_TLS', 'RAFT_SECURITY__ENABLE_TLS'],
    ['RAFT_ADMIN_API_ENABLE_AUTH', 'RAFT_ADMIN_API__ENABLE_AUTH'],
    ['RAFT_HEARTBEAT_INTERVAL', 'RAFT_RAFT__HEARTBEAT_INTERVAL'],
    ['RAFT_CLUSTER_SECRT', 'RAFT_SECURITY__CLUSTER_SECRET'],
    ['RAFT_NODEID', 'RAFT_NODE_ID'],
    ['raft_bind_port', 'RAFT_BIND_PORT'],
    ['RAFT_LOG_LEVEL', 'RAFT_OBSERVABILITY__LOGGING__LEVEL'],
    ['RAFT_ENCRYPTION_KEY', 'RAFT_SECURITY__ENCRYPTION_KEY'],
    ['RAFT_SECURITY_TLS', 'RAFT_<GROUP>__<KEY>'],
  ])('%s is reported as a near miss of %s', async (name, meant) => {
    const { warnings } = await load(clean, { env: { [name]: 'hunter2' } });
    expect(warnings).toEqual([`${name}: the variable is ignored, but should be named ${meant}`]);
  });

  it("is not reported if it is the CLI's, Kubernetes', or used in the file", async () => {
    const cli = ['TOKEN', 'ENDPOINT', 'CONTEXT', 'CACERT', 'CERT', 'KEY'].map((name) => [`RAFT_${name}`, 'x']);
    const services = ['RAFT', 'RAFT_ADMIN_API', 'RAFT_PEERS'].flatMap((service) => [
      [`${service}_PORT`, 'tcp://10.0.0.9:7000'],
      [`${service}_SERVICE_HOST`, '10.0.0.9'],
      [`${service}_SERVICE_PORT_RAFT`, '7000'],
      [`${service}_PORT_7000_TCP_ADDR`, '10.0.0.9'],
    ]);
    const env = Object.fromEntries([...cli, ...services, ['RAFT_DATA_DIR', '/data']]);
    expect((await load(`${clean}  storage: { path: "\${RAFT_DATA_DIR}" }`, { env })).warnings).toEqual([]);
  });
});

it('a line end in a name that is stored is never dropped in silence', async () => {
  const env = { NAME: 'prod\n' };
  const id = await load(`${clean}  cluster_id: "\${NAME}"`, { env });
  expect([id.config.cluster_id, id.warnings]).toEqual(['prod', like('if the cluster was started with')]);
  const schema = await load(
    `${clean}  storage: { type: postgres, postgres: { dsn: "postgres://db/a", schema: "\${NAME}" } }`,
    { env },
  );
  expect([schema.config.storage.postgres.schema, schema.warnings]).toEqual(['prod\n', like('white space')]);
});

it.each(['${SECRET}', '${SECRET}\\n'])('a cluster secret that is written %s loses its line end', async (text) => {
  const env = { SECRET: 'known to every node\n' };
  const { config, warnings } = await load(`${clean}  security: { cluster_secret: "${text}" }`, { env });
  expect([config.security.cluster_secret?.reveal(), warnings]).toEqual(['known to every node', []]);
});

it('a reload logs only new warnings', async () => {
  const lines: string[] = [];
  const text = `${head}  transport: { type: memory }\n  storage: { type: memory }\n  admin_api: { enabled: no }\n`;
  const file = fileWith(text);
  const node = await createNode(file, { stateMachine: new Sum(), env: {}, logTo: { write: (one) => lines.push(one) } });
  onTestFinished(() => node.stop());
  writeFileSync(file, `${text}health: { enabled: false }`);
  await node.reload();
  await node.reload();
  expect(lines.filter((line) => line.includes('"warn"'))).toEqual(like('storage.type', 'health is outside consensus'));
});
