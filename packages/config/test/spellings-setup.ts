import { type Config, loadConfig, type ResolvedConfig } from '@raft/config';
import fc from 'fast-check';

/** One key: its value in the clean configuration, and one way to write that. */
type Setting = readonly [path: string, value: unknown, text: string];

export const one = fc.constantFrom;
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
      const [s, m] = [ms / 1_000, Math.floor(ms / 60_000)];
      return one(
        `${ms}`,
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

export const settings = fc.tuple(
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

export type Tree = { [name: string]: unknown };

export function nested(entries: readonly (readonly [string, unknown])[]): Tree {
  const tree: Tree = {};
  for (const [path, value] of entries) {
    const names = path.split('.');
    const last = names.pop()!;
    const parent = names.reduce((at, part) => Object.assign(at, { [part]: at[part] ?? {} })[part] as Tree, tree);
    parent[last] = value;
  }
  return tree;
}

export const cleanOf = async (all: readonly Setting[]): Promise<ResolvedConfig> =>
  (await loadConfig(nested(all.map(([path, value]) => [path, value])) as Config, { env: {} })).config;
