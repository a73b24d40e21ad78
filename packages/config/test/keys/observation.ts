import { readFileSync } from 'node:fs';
import { type Config, loadConfig } from '@raft/config';
import { expect } from 'vitest';
import { discoveryOptions } from '../../src/node/discovery.js';
import { storageOptions } from '../../src/node/storage.js';
import { transportOptions } from '../../src/node/transport.js';
import { tuningOf } from '../../src/node/tuning.js';
import { valueAt } from '../../src/path.js';

/** A key's effect as a sentence, and its test. */
export type Observation = readonly [says: string, test: () => Promise<void>];

/** One for each key of a group. */
export type Observations<G extends object> = { readonly [K in keyof Required<G>]: Observation };

/** The options that the parts of a node are made with. */
async function optionsFrom(settings: Omit<Config, 'node_id'>): Promise<object> {
  const { config } = await loadConfig({ node_id: 'a', ...settings }, { env: {} });
  return {
    node: tuningOf(config),
    transport: transportOptions(config),
    storage: storageOptions(config),
    discovery: discoveryOptions(config),
  };
}

/** A test, by its file below packages/ and its title. */
export type TestName = readonly [file: string, title: string];

/** An effect that the named test checks. */
export function shownBy([file, title]: TestName): Observation {
  const text = readFileSync(new URL(`../../../${file}`, import.meta.url), 'utf8');
  return [title, async () => expect(text).toContain(title)];
}

/** The key decides an option of a part, such as `transport.timeoutMs`, and a test of that part shows what the option does. */
export function handedOn(
  settings: Omit<Config, 'node_id'>,
  [option, value]: readonly [path: string, value: unknown],
  test: TestName,
): Observation {
  const [title, isThere] = shownBy(test);
  return [
    `${title} (${option})`,
    async () => {
      const path = option.split('.');
      expect(valueAt(await optionsFrom({}), path)).not.toEqual(value);
      expect(valueAt(await optionsFrom(settings), path)).toEqual(value);
      await isThere();
    },
  ];
}

/** For every `…_file` key of a secret. */
export const readsSecret = shownBy(['config/test/secret-files.test.ts', 'is read from its file, trimmed']);

/** For every `crl_file`. */
export const revokes = shownBy([
  'config/test/revocation.slow.test.ts',
  'each port has its own list, or else that of security',
]);

/** For the limits of the servers, whose own tests show what their options do. */
export const reachesServer = shownBy(['config/test/server-limits.test.ts', 'the limits of the servers reach them']);

/** For the TLS versions and ciphers of the ports for clients. */
export const followsPolicy = shownBy([
  'config/test/tls-policy.slow.test.ts',
  'each port follows its own policy, also after a renewal',
]);
