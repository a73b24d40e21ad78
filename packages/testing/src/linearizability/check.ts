import { type Diagnosis, diagnose } from './diagnose.js';
import { assertWellFormed, entriesOf } from './entry.js';
import { explain } from './explain.js';
import type { Model } from './model.js';
import type { Operation } from './operation.js';
import { type Limits, solve } from './search.js';
import type { Start } from './start.js';

export interface CheckOptions<State, Input, Output> extends Partial<Limits> {
  /**
   * Memory limit: configurations to remember per object, at about 50 bytes each; a new state counts as 20. Default
   * 1,000,000. Beyond it, the object's verdict is `unknown`.
   */
  readonly maxStates?: number;
  /**
   * Machine-independent time limit: search steps per object. Default 50,000,000, about ten seconds for a simple model.
   * Beyond it, the object's verdict is `unknown`.
   */
  readonly maxSteps?: number;
  /**
   * The possible states at the start of the history, instead of the model's initial state. Use it to check a
   * violation's window alone, or a history recorded on an object already in use.
   */
  readonly start?: readonly Start<State, Input, Output>[];
}

export interface Linearizable {
  readonly ok: true;
  readonly verdict: 'linearizable';
}

export interface Violation<State, Input, Output> extends Diagnosis<State, Input, Output> {
  readonly ok: false;
  readonly verdict: 'violation';
  /** The object concerned, as the model's `partition` names it; undefined for a model of one object. */
  readonly key: string | undefined;
  /** A human-readable form of the other fields. */
  readonly explanation: string;
}

/** A limit was reached, so the check is inconclusive. */
export interface Unknown {
  readonly ok: false;
  readonly verdict: 'unknown';
  readonly key: string | undefined;
  readonly reason: string;
}

/** `ok` is true only for a history that is linearizable. */
export type CheckResult<State, Input, Output> = Linearizable | Violation<State, Input, Output> | Unknown;

const DEFAULT_LIMITS: Limits = { maxStates: 1_000_000, maxSteps: 50_000_000 };

/**
 * Checks whether a history of concurrent operations is linearizable with respect to `model`, and explains a violation.
 *
 * Exact and deterministic: there are no false positives or negatives, though the verdict may be `unknown`. Throws a
 * `TypeError` for malformed times, and rethrows the model's errors.
 */
export function checkLinearizable<State, Input, Output>(
  model: Model<State, Input, Output>,
  history: readonly Operation<Input, Output>[],
  options: CheckOptions<State, Input, Output> = {},
): CheckResult<State, Input, Output> {
  assertWellFormed(history);
  let unknown: Unknown | undefined;
  for (const [key, operations] of partition(model, history)) {
    const result = checkObject(model, key, operations, options);
    if (result.verdict === 'violation') return result;
    if (result.verdict === 'unknown') unknown ??= result;
  }
  return unknown ?? { ok: true, verdict: 'linearizable' };
}

/** Thrown by `assertLinearizable`. The message explains the violation, or why the check was inconclusive. */
export class LinearizabilityError<State, Input, Output> extends Error {
  override readonly name = 'LinearizabilityError';

  constructor(readonly result: Violation<State, Input, Output> | Unknown) {
    super(result.verdict === 'violation' ? result.explanation : result.reason);
  }
}

/** As `checkLinearizable`, for tests: returns if the history is linearizable, and throws otherwise. */
export function assertLinearizable<State, Input, Output>(
  model: Model<State, Input, Output>,
  history: readonly Operation<Input, Output>[],
  options: CheckOptions<State, Input, Output> = {},
): void {
  const result = checkLinearizable(model, history, options);
  if (!result.ok) throw new LinearizabilityError(result);
}

function partition<State, Input, Output>(
  model: Model<State, Input, Output>,
  history: readonly Operation<Input, Output>[],
): Map<string | undefined, Operation<Input, Output>[]> {
  const objects = new Map<string | undefined, Operation<Input, Output>[]>();
  for (const operation of history) {
    const key = model.partition?.(operation.input);
    const operations = objects.get(key);
    if (operations === undefined) objects.set(key, [operation]);
    else operations.push(operation);
  }
  return objects;
}

function checkObject<State, Input, Output>(
  model: Model<State, Input, Output>,
  key: string | undefined,
  operations: readonly Operation<Input, Output>[],
  options: CheckOptions<State, Input, Output>,
): CheckResult<State, Input, Output> {
  const limits = {
    maxStates: options.maxStates ?? DEFAULT_LIMITS.maxStates,
    maxSteps: options.maxSteps ?? DEFAULT_LIMITS.maxSteps,
  };
  const starts = options.start ?? [{ state: model.init() }];
  const problem = { model, entries: entriesOf(model, operations), starts, limits };
  const search = solve(problem);
  switch (search.verdict) {
    case 'linearizable':
      return { ok: true, verdict: 'linearizable' };
    case 'violation': {
      const diagnosis = diagnose(problem, search);
      const explanation = explain(model, diagnosis, key, operations.length);
      return { ok: false, verdict: 'violation', key, ...diagnosis, explanation };
    }
    case 'too many states':
    case 'too many steps':
      return { ok: false, verdict: 'unknown', key, reason: gaveUp(key, search.verdict, limits, operations.length) };
  }
}

function gaveUp(key: string | undefined, verdict: string, { maxStates, maxSteps }: Limits, total: number): string {
  const limit = verdict === 'too many states' ? `maxStates (${maxStates})` : `maxSteps (${maxSteps})`;
  const object = key === undefined ? '' : ` of ${key}`;
  return `Gave up on the history${object} (${total} operations) at ${limit}. Raise the limit, partition the model by key, or record fewer concurrent or indeterminate operations per key.`;
}
