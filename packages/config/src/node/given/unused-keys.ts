import { isDeepStrictEqual } from 'node:util';
import type { Discovery, Storage, Transport } from '@raft/core';
import { keyPaths } from '../../schema/catalog.js';
import type { ResolvedConfig } from '../../schema/config.js';
import { isSet, valueIn } from '../changes.js';
import { joiningNames } from '../option-names.js';
import { circuitKeys } from '../resilience.js';
import { transportValues } from './transport-keys.js';

/** The parts that replace configured ones. */
export interface GivenParts {
  readonly storage?: Storage | undefined;
  readonly transport?: Transport | undefined;
  readonly discovery?: Discovery | undefined;
  readonly logger?: unknown;
}

/** A key that is set, but does not reach the part that it is meant for. */
export interface UnusedKey {
  readonly key: string;
  readonly part: keyof GivenParts;
}

const keysLike = (pattern: RegExp): string[] => keyPaths.filter((key) => pattern.test(key));

/** The node applies the other keys of the group to any store, and so it does encryption. */
function storageKeys(storage: Storage, config: ResolvedConfig): string[] {
  return [
    ...keysLike(/^storage\.(type$|\w+\.)/),
    // A store's name has its location.
    ...(storage.name?.includes(config.storage.path) ? [] : ['storage.path']),
    ...(storage.compact === undefined ? ['storage.compact_on_start'] : []),
    ...(storage.diskSpace === undefined && config.storage.disk_reserve > 0 ? ['storage.disk_reserve'] : []),
  ];
}

function transportKeys(transport: Transport, config: ResolvedConfig, { discovery }: GivenParts): string[] {
  const values = Object.entries(transportValues(transport, config));
  const hasConfiguredRegistry = discovery === undefined && config.discovery.type !== 'static';
  return [
    ...values.filter(([key, value]) => !isDeepStrictEqual(value, valueIn(config, key))).map(([key]) => key),
    ...('changeCircuitBreaker' in transport || hasConfiguredRegistry ? [] : circuitKeys),
  ];
}

function discoveryKeys(): string[] {
  const used = [...Object.keys(joiningNames).map((name) => `discovery.${name}`), ...circuitKeys];
  return keysLike(/^(discovery|resilience)\./).filter((key) => !used.includes(key));
}

/** The keys that differ from their defaults, and configure only what `given` replaces. */
export function unusedKeys(config: ResolvedConfig, given: GivenParts): UnusedKey[] {
  const { storage, transport, discovery, logger } = given;
  const ignored = (part: UnusedKey['part'], keys: readonly string[]): UnusedKey[] => keys.map((key) => ({ key, part }));
  const found: UnusedKey[] = [];
  if (transport) found.push(...ignored('transport', transportKeys(transport, config, given)));
  if (storage) found.push(...ignored('storage', storageKeys(storage, config)));
  if (discovery) found.push(...ignored('discovery', discoveryKeys()));
  if (logger && !config.observability.logging.enable_structured) {
    found.push(...ignored('logger', ['observability.logging.enable_structured']));
  }
  // The type `memory` asks for nothing, and is what a cluster of one gets.
  const isMemory = (key: string): boolean => key.endsWith('.type') && valueIn(config, key) === 'memory';
  return found.filter(({ key }) => isSet(config, key) && !isMemory(key));
}
