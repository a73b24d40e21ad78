import { type Config, loadConfig, type ResolvedConfig } from '@raft/config';
import { describeConfig } from '@raft/config/internal';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { rounds } from '../../../tooling/vitest/rounds.ts';
import { changedKeys } from '../src/node/changes.js';
import { variableOf } from '../src/sources/environment.js';
import { fileWith } from './support/files.js';

/** One key: its value in the clean configuration, and one way to write that. */
type Setting = readonly [path: string, value: unknown, text: string];

const one = fc.constantFrom;
const anyCase = (text: string) => fc.mixedCase(fc.constant(text));
const setting = <T>(path: string, values: fc.Arbitrary<T>, spellings: (value: T) => fc.Arbitrary<string>) =>
  values.chain((value) => spellings(value).map((text): Setting => [path, value, text]));

const flag = (path: string) =>
  setting(path, fc.boolean(), (on) =>
    (on ? one('true', 'yes', 'on', 'y', '1', 'enabled') : one('false', 'no', 'off', 'n', '0', 'disabled')).chain(
      anyCase,
    ),
  );
const name = (path: string, ...names: string[]) => setting(path, one(...names), anyCase);
/** Texts that a YAML 1.1 or 1.2 parser would turn into something else. */
const text = (path: string, ...texts: string[]) => setting(path, one(...texts), fc.constant);
const duration = (path: string) =>
  setting(
    path,
    fc.integer({ min: 61, max: 3_000 }).map((seconds) => seconds * 1_000),
    (ms) => {
      const s = ms / 1_000;
      const m = Math.floor(ms / 60_000);
      return one(
        `${ms}ms`,
        `${s}s`,
        `${s} s`,
        `${s}\u00a0S`,
        `${s} seconds`,
        `${m}m${s % 60}s`,
        `${m} min ${s % 60} sec`,
      );
    },
  );
const size = (path: string) =>
  setting(
    path,
    fc.integer({ min: 1, max: 512 }).map((n) => n * 2 ** 20),
    (bytes) => {
      const n = bytes / 2 ** 20;
      return one(`${bytes}`, `${n}MiB`, `${n}Mi`, `${n} MB`, `${n}mb`, `${n * 1_024}Ki`, `${bytes} bytes`);
    },
  );
const count = (path: string) =>
  setting(
    path,
    fc.integer({ min: 1, max: 60 }).map((n) => n * 1_000),
    (n) => one(`${n}`, `+${n}`, `0${n}`, `${n}.0`, `${n / 1_000}e3`, `${n / 1_000}_000`, `0x${n.toString(16)}`),
  );

const settings = fc.tuple(
  text('node_id', 'n1', '1', '007', '1e3', '0x10', '1.10', 'no', 'true', '12345678901234567890'),
  text('cluster_id', 'orders', '2024-01-01', 'Köln', '0o17', '.inf', 'OFF'),
  text('security.cluster_secret', '00123456789012345678', '1234567890123456e99', 'correct horse battery'),
  count('bind_port'),
  count('raft.trailing_logs'),
  flag('raft.pre_vote'),
  flag('admin_api.dashboard'),
  flag('observability.metrics.enabled'),
  name('transport.type', 'grpc', 'tcp'),
  name('security.min_tls_version', 'TLSv1.2', 'TLSv1.3'),
  name('observability.logging.level', 'debug', 'warn'),
  duration('raft.snapshot_interval'),
  duration('transport.timeout'),
  size('raft.log_cache_size'),
  setting('raft.max_clock_drift', fc.constant(0.02), () => one('0.02', '.02', '2%', '2 %')),
);

type Tree = { [name: string]: unknown };

function nested(entries: readonly (readonly [string, unknown])[]): Tree {
  const tree: Tree = {};
  for (const [path, value] of entries) {
    const names = path.split('.');
    const last = names.pop()!;
    const parent = names.reduce((at, part) => Object.assign(at, { [part]: at[part] ?? {} })[part] as Tree, tree);
    parent[last] = value;
  }
  return tree;
}

const cleanOf = async (all: readonly Setting[]): Promise<ResolvedConfig> =>
  (await loadConfig(nested(all.map(([path, value]) => [path, value])) as Config, { env: {} })).config;

const block = (tree: Tree, space: string, indent = ''): string =>
  Object.entries(tree)
    .map(([key, value]) =>
      typeof value === 'string'
        ? `${indent}${key}:${space}${value}${space}# a comment\n`
        : `${indent}${key}:\n${block(value as Tree, space, indent + space.repeat(2))}`,
    )
    .join('');

const flow = (tree: Tree, key: (name: string) => string, gap: string): string => {
  const members = Object.entries(tree).map(
    ([name, value]) => `${key(name)}: ${typeof value === 'string' ? value : flow(value as Tree, key, gap)},${gap}`,
  );
  return `{${gap}${members.join('')}}`;
};

const layouts = one<(tree: Tree) => string>(
  (tree) => block(tree, ' '),
  (tree) => `---\n${block(tree, '  ')}...\n`,
  (tree) => flow(tree, String, ' '),
  (tree) => flow(tree, JSON.stringify, ' // a comment\n\t'),
);

const roots = one('', 'consensus.', 'extensions.consensus.');

const encodings = one<(text: string) => Uint8Array>(
  (content) => Buffer.from(content),
  (content) => Buffer.from(`\ufeff${content}`),
  (content) => Buffer.from(`\ufeff${content}`, 'utf16le'),
  (content) => Buffer.from(`\ufeff${content}`, 'utf16le').swap16(),
);

const places = fc.iterator(one('bare', 'single', 'double', 'variable', 'override'), { minLength: Infinity });

it('a list of peers gives one result, however it is written', async () => {
  const host = one('10.0.1.10', 'node.example', 'fd00::1');
  const property = fc.property(fc.tuple(host, host, host), fc.nat(4), fc.boolean(), async (hosts, form, isVariable) => {
    const peers = hosts.map((address, i) => ({ id: `0${i}`, address, port: 7_000 + i }));
    const items = peers.map(({ id, address, port }) => {
      const both = `${address.includes(':') ? `[${address}]` : address}:${port}`;
      return [
        `${id}=${both}`,
        `"${id}@${both}"`,
        `{ id: ${id}, address: "${both}" }`,
        `{ id: ${id}, address: "${address}", port: "${port}" }`,
        JSON.stringify({ id, address, port }),
      ][form];
    });
    const list = form === 0 ? items.join(', ') : `[${items.join(', ')}]`;
    const file = fileWith(`node_id: 00\n${isVariable ? '' : `peers: ${list}`}`);
    const { config } = await loadConfig(file, { env: isVariable ? { RAFT_PEERS: `${list}\r\n` } : {} });
    expect(config.peers).toEqual(peers);
  });
  await fc.assert(property, { seed: 1, numRuns: rounds(50) });
});

it('a shown configuration is read back unchanged, except for its secrets', async () => {
  const property = fc.property(settings, async (all) => {
    const config = await cleanOf(all);
    const again = await loadConfig(fileWith(JSON.stringify(describeConfig(config))), { env: {} });
    expect(changedKeys(config, again.config)).toEqual(['security.cluster_secret']);
  });
  await fc.assert(property, { seed: 1, numRuns: rounds(20) });
});

it('one configuration gives one result, however it is spelled, laid out, encoded and split with the environment', {
  tags: ['variant'],
}, async () => {
  const property = fc.property(
    settings,
    places,
    layouts,
    roots,
    one('\n', '\r\n', '\r'),
    encodings,
    one('', '\n', '\r', '\r\n'),
    async (all, placed, layout, root, lineEnd, encode, stray) => {
      const env: Record<string, string> = {};
      const written = all.flatMap(([path, , spelled], index): [string, string][] => {
        const place = placed.next().value as string;
        if (place === 'override') env[variableOf(path.split('.'))] = spelled + stray;
        if (place === 'variable') env[`V${index}`] = spelled + stray;
        const forms: Record<string, string> = {
          bare: spelled,
          single: `'${spelled}'`,
          double: `"${spelled}"`,
          variable: `\${V${index}}`,
          override: 'overridden',
        };
        return [[root + path, forms[place]!]];
      });
      const file = fileWith(encode(layout(nested(written)).replaceAll('\n', lineEnd)));
      expect(changedKeys((await loadConfig(file, { env })).config, await cleanOf(all))).toEqual([]);
    },
  );
  await fc.assert(property, { seed: 1, numRuns: rounds(200) });
});
