import { RaftError } from '@raft/core';
import type { ResolvedConfig } from '../schema/config.js';
import type { Companion } from './companion.js';

type Settings = ReturnType<typeof settingsOf>;

/** What this package needs of a `KvStateMachine`, on which it does not depend. */
interface Configurable {
  configure(settings: Settings): void;
}

/**
 * Applies the group `map` to the state machine, now and at each reload. While none of its keys has been set, the options that the
 * state machine was created with stay in effect.
 */
export function mapOf(config: ResolvedConfig, machine: object): Companion {
  let wasSet = false;
  const check = (next: ResolvedConfig): void => {
    if (!isSet(next) || isMap(machine)) return;
    const message =
      'the keys under "map" need the KvStateMachine of @raft/kv, and this node has another state machine. Remove them; a state machine that wraps the map must pass on its configure and quotaUsage';
    throw new RaftError('RAFT_INVALID_CONFIG', message);
  };
  const adopt = (next: ResolvedConfig): void => {
    wasSet ||= isSet(next);
    if (wasSet && isMap(machine)) machine.configure(settingsOf(next));
  };
  check(config);
  adopt(config);
  return { check: async (next) => check(next), refresh: async (next) => check(next), adopt };
}

function isMap(machine: object): machine is Configurable {
  return ['configure', 'quotaUsage'].every((name) => typeof Reflect.get(Object(machine), name) === 'function');
}

function isSet({ map }: ResolvedConfig): boolean {
  return [map.quota, ...Object.values(map.history)].some((value) => value !== undefined);
}

function settingsOf({ map: { quota, history } }: ResolvedConfig) {
  return {
    quotaBytes: quota,
    history: { maxChanges: history.max_changes, maxBytes: history.max_bytes, maxAgeMs: history.max_age },
  };
}
