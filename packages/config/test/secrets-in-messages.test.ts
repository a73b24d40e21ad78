import { inspect } from 'node:util';
import { loadConfig } from '@raft/config';
import { describeConfig } from '@raft/config/internal';
import { describe, expect, it } from 'vitest';
import { catalog } from '../src/schema/catalog.js';
import { variableOf } from '../src/sources/environment.js';
import { fileWith } from './support/files.js';
import { rejectionOf } from './support/problems.js';

const parts = /Zk3x|Qp9v|rT4w|QPVB|73915/;

/** Each fails to parse or to expand in some way, or is doubted. */
const spellings = [
  ...['Zk3x${Qp9v}rT4w', '${Qp9v}', '${QPVB}', 'Zk3x${QPVB_KEY}', 'Zk3x${Qp9v', 'Zk3x${Qp9v:-${rT4w}}', 'Zk3x${ Qp9v}'],
  ...['Zk3x$QPVB_SET', 'Zk3x$QPVB_KEY', '$Qp9v', 'Zk3x%QPVB_SET%', 'Zk3x,Qp9v', 'Zk3x,Qp9v,Qp9v', 'Zk3x, Qp9v: rT4w'],
  ...['Zk3x: Qp9v', '"Zk3x\\Qp9v"', '"Zk3x', '*Zk3x', '!Zk3x Qp9v', '@Zk3x', '|Zk3x', '[Zk3x, Qp9v', '[Zk3x]'],
  ...['{Zk3x: 1, Zk3x: 2}', '[{Zk3x, Zk3x}]', '[{Zk3x: Qp9v}]', 'Zk3x\nQp9v: rT4w', ' Zk3x ', '73915', '7.3915e73915'],
];

const secretKeys = catalog.flatMap(({ keys }) => keys.filter(({ type }) => type.secret).map(({ path }) => path));

/** Everything that loading shows: its error, or its warnings and the description. */
async function shownBy(source, variables = {}): Promise<string> {
  const shown = await loadConfig(source, { env: { QPVB_SET: 'x', RAFT_NODE_ID: 'a', ...variables } }).then(
    ({ config, warnings }) => [warnings, describeConfig(config)],
    (error) => [error, error.details],
  );
  return inspect(shown, { depth: null });
}

const nested = (path: string, value: unknown) =>
  path
    .split('.')
    .reduceRight((inner, name) => (name.endsWith('[]') ? { [name.slice(0, -2)]: [inner] } : { [name]: inner }), value);

/** Writes the text as the value of the key, in every kind of source. */
async function expectHidden(path: string, text: string): Promise<void> {
  const names = path.replace('[]', '').split('.');
  const flow = JSON.stringify(nested(path, 'VALUE'))
    .replaceAll('":', '": ')
    .replace('"VALUE"', () => text);
  const block = `${names.map((name, depth) => `${' '.repeat(depth)}${name}:`).join('\n')} ${text.replace('\n', `\n${' '.repeat(names.length - 1)}`)}`;
  const shown = await Promise.all([
    shownBy(nested(path, text)),
    shownBy(fileWith(`consensus: ${flow}`)),
    shownBy(fileWith(block)),
    shownBy({}, { [variableOf(names)]: text }),
    shownBy(nested(path, '${GIVEN}'), { GIVEN: text }),
  ]);
  for (const one of shown) expect(one.replace(/raft-config-\w+/g, ''), text).not.toMatch(parts);
}

describe.each(secretKeys)('no message has a part of %s', (path) => {
  it('however it is misspelt', async () => {
    for (const text of spellings) await expectHidden(path, text);
  });

  it('if it has the wrong type, or is given in place of its file', async () => {
    for (const value of [
      73915,
      73915n,
      ['Zk3x'],
      { Zk3x: 'Qp9v' },
      Buffer.from('Zk3x'),
      new URL('http://me:Zk3x@host'),
    ]) {
      expect(await shownBy(nested(path, value))).not.toMatch(parts);
    }
    for (const text of ['Zk3x/Qp9v', '/Zk3x+Qp9v=', 'Zk3x${Qp9v}']) {
      expect(await shownBy(nested(`${path}_file`, text))).not.toMatch(parts);
    }
  });
});

it.each(['discovery.endpoints', 'admin_api.advertise_url', 'etcd_api.advertise_url', 'app_url', 'bind_addr'])(
  'no message has the password of a URL in %s',
  async (path) => {
    for (const password of ['Zk3x', 'Zk3x/Qp9v', 'Zk3x Qp9v', 'Zk3x#Qp9v', 'Zk3x@Qp9v', 'Zk3x${Qp9v}', 'Zk3x,Qp9v']) {
      for (const url of [`http://me:${password}@host:1`, `ftp://me:${password}@host`]) {
        expect(await shownBy(nested(path, url))).not.toMatch(parts);
        expect(await shownBy({}, { [variableOf(path.split('.'))]: url })).not.toMatch(parts);
      }
    }
  },
);

it('the error for a secret says how to escape, and names a variable that is the whole value', async () => {
  const messageFor = async (cluster_secret) =>
    (await rejectionOf({ node_id: 'a', security: { cluster_secret } })).message;
  expect(await messageFor('Zk3x${Qp9v}')).toContain('write $${');
  expect(await messageFor('${CLUSTER_SECRET}')).toContain('the environment variable CLUSTER_SECRET');
});

it('the text of a configuration is not quoted if it is given as the name of a file', async () => {
  for (const text of ['security:\n  cluster_secret: Zk3x', `{"security":{"cluster_secret":"${'Zk3x'.repeat(99)}"}}`]) {
    expect(await shownBy(text)).not.toMatch(parts);
  }
});

it.each(['me:Zk3x@host:7000', 'me:Zk3x=Qp9v@host:7000', 'tcp://me:Zk3x@host', 'b=me:Zk3x@host:7000'])(
  'no message has the password of the peer %s',
  async (peer) => {
    for (const shown of [await shownBy({ peers: [peer] }), await shownBy({}, { RAFT_PEERS: `a=own:7000,${peer}` })]) {
      expect(shown).toContain('RAFT_INVALID_CONFIG');
      expect(shown).not.toMatch(parts);
    }
  },
);

it('an unknown key of plain words is named, unless a comma may have split it from a secret', async () => {
  const split = await shownBy(fileWith('security: { cluster_secret: correct,horse: battery }'));
  expect(split).toContain('quote a value that contains a comma');
  expect(split).not.toMatch(/correct|horse|battery/);
  expect(await shownBy(fileWith('security:\n  cluster_secret: correct\n  horse: 1'))).toContain('security.horse');
  for (const quoted of ['"correct"', "'correct'"]) {
    expect(await shownBy(fileWith(`security: { cluster_secret: ${quoted}, horse: 1 }`))).toContain('security.horse');
  }
});

it.each(['security.cluster_se', 'security.cluster_s', 'admin_api.ap', 'storage.postgres.d'])(
  'no problem has the value of %s, a secret whose misspelt key resembles another key',
  async (path) => {
    for (const value of ['Zk3xQp9v', 73915]) {
      const shown = await shownBy(nested(path, value));
      expect(shown).toContain('is not a known key');
      expect(shown).not.toMatch(parts);
    }
  },
);

it('a secret between single quotes is read whole, whatever punctuation it has', async () => {
  const file = fileWith(`{ node_id: a, security: { cluster_secret: 'Zk3x",horse: Qp9v'',battery: #rT4w' } }`);
  const { config } = await loadConfig(file, { env: {} });
  expect(config.security.cluster_secret?.reveal()).toBe(`Zk3x",horse: Qp9v',battery: #rT4w`);
});
