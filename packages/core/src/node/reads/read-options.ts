import type { ReadOptions } from '@raft/base';
import { invalidArgument } from '@raft/base/helpers';
import { consistencyAdvice, type Gate, shown, shownNumber, toNumber } from '@raft/base/internal';

type Consistency = NonNullable<ReadOptions['consistency']>;

const defaultStalenessMs = 5_000;

/** The options of one read, checked and copied at the call, because timers and the main loop use them later. */
export interface ReadSettings {
  readonly consistency: Consistency;
  readonly maxStalenessMs: number;
  readonly minIndex: number;
  readonly signal: AbortSignal | undefined;
  readonly gate: Gate | undefined;
}

export function isConsistency(value: unknown): value is Consistency {
  return value === 'linearizable' || value === 'local' || value === 'bounded' || value === 'lease';
}

export function readSettingsOf(options: ReadOptions): ReadSettings {
  const { consistency = 'linearizable', maxStalenessMs: given, minIndex = 0, signal, gate } = options;
  checkIndex('minIndex', minIndex);
  if (!isConsistency(consistency)) {
    const message = `consistency '${shown(consistency)}' is not known: use linearizable, lease, bounded or local`;
    throw invalidArgument(`${message}. ${consistencyAdvice}`, { code: 'RAFT_INVALID_CONFIG' });
  }
  const isBound = consistency === 'bounded' && given !== undefined;
  const maxStalenessMs = isBound ? toNumber('maxStalenessMs', given) : defaultStalenessMs;
  return { consistency, maxStalenessMs, minIndex, signal, gate };
}

export function checkIndex(name: string, index: number): void {
  if (Number.isInteger(index) && index >= 0) return;
  throw invalidArgument(`${name} ${shownNumber(index)} must be the index of an entry, an integer`);
}
