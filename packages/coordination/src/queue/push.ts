import { isUint8Array } from 'node:util/types';
import { type ApplyOptions, RaftError } from '@raft/core';
import { jobOptionsProblem, type KvPushStep, type KvTxn, plainValue } from '@raft/kv';
import { writeInParts } from '@raft/kv/internal';
import { invalid } from '../options.js';
import type { QueueApi } from './api.js';
import { rules } from './rules.js';
import type { JobOptions, PushManyOptions } from './types.js';

type StepOptions = Omit<KvPushStep, 'type' | 'queue' | 'namespace' | 'value'>;
type Step = KvPushStep<unknown>;

/** Of one write. The size is half the default limit of a command, which leaves room for the steps around the values. */
export const perWrite = { steps: 1_000, bytes: 512 * 1024 };
const bytesPerStep = 100;

/** Later layers take precedence. Options that are null, or that ask for nothing, are left out. */
export function jobOptionsOf(...layers: readonly (JobOptions | undefined)[]): StepOptions {
  const options: Record<string, unknown> = {};
  for (const layer of layers) {
    for (const name of ['delayMs', 'priority', 'dedupeKey', 'group', 'attempts', 'backoff'] as const) {
      if ((layer?.[name] ?? null) !== null) options[name] = layer![name];
    }
  }
  if (typeof options.backoff === 'number') options.backoff = { delayMs: options.backoff, factor: 1 };
  const problem = jobOptionsProblem(options);
  if (problem !== undefined) throw invalid(problem);
  if (options.delayMs === 0) delete options.delayMs;
  if (options.priority === 0) delete options.priority;
  return options;
}

export function stepOf({ name }: QueueApi, value: unknown, options: StepOptions, path = 'value'): Step {
  if (value === undefined) throw new RaftError('RAFT_INVALID_COMMAND', `the job was not pushed: ${path} is missing`);
  return { type: 'push', queue: name, value: plainValue(value, path), ...options };
}

/** About the bytes that a value takes in a command. */
export function sizeOf(value: unknown): number {
  return isUint8Array(value) ? Math.ceil((value.length * 4) / 3) : Buffer.byteLength(JSON.stringify(value) ?? '');
}

/** Jobs without options are appended as application version 2 does it, so that pushing them works during an upgrade. */
export async function pushSteps(api: QueueApi, steps: readonly Step[], call?: ApplyOptions): Promise<string[]> {
  if (steps.some((step) => Object.keys(step).length > 3)) {
    const { results } = await api.send('a job with options', { then: steps }, call);
    return (results as readonly { readonly id: string }[]).map(({ id }) => id);
  }
  const prefix = `${api.prefix}jobs/`;
  const then = steps.map(({ value }) => ({ type: 'append', prefix, value }));
  const { results } = await api.kv.txn({ then } as KvTxn<never>, call);
  return (results as readonly { readonly key: string }[]).map(({ key }) => key.slice(prefix.length));
}

export async function pushMany(
  api: QueueApi,
  values: readonly unknown[],
  defaults: JobOptions,
  options: (PushManyOptions<unknown> & JobOptions) | undefined,
): Promise<string[]> {
  if (!Array.isArray(values)) throw rules.pushMany.error('takes an array of values');
  if ((options?.dedupeKey ?? null) !== null) {
    throw rules.pushMany.error('would add only one job with one dedupeKey: give each: (value) => ({ dedupeKey })');
  }
  const shared = jobOptionsOf(defaults, options);
  const each = options?.each ?? undefined;
  const writes = split(
    Array.from(values, (value, i) => {
      const own = each === undefined ? shared : jobOptionsOf(shared, rules.each.check(each(value, i)));
      return stepOf(api, value, own, `values[${i}]`);
    }),
  );
  const call = rules.apply.pick<ApplyOptions>(options);
  if (writes.length > 1 && call.session !== undefined && 'sequence' in call.session) {
    throw rules.pushMany.error(`needs ${writes.length} writes for these jobs, and so takes no sequence number`);
  }
  const ids: string[] = [];
  try {
    const push = async (steps: Step[]): Promise<number> => ids.push(...(await pushSteps(api, steps, call)));
    // Jobs that fit one write are promised to be added atomically, so that write is never split.
    for (const steps of writes) await (writes.length === 1 ? push(steps) : writeInParts(steps, push));
    return ids;
  } catch (cause) {
    if (ids.length === 0) throw cause;
    const { code, message, details, indeterminate } = RaftError.from(cause);
    const text = `the first ${ids.length} of ${values.length} jobs were pushed, and then: ${message}`;
    throw new RaftError(code, text, {
      cause,
      details: { ...details, ids },
      indeterminate,
      retryable: false,
      fatal: false,
    });
  }
}

function split(steps: readonly Step[]): Step[][] {
  const writes: Step[][] = [];
  let [bytes, others] = [Number.POSITIVE_INFINITY, 0];
  for (const step of steps) {
    const { value, queue, group = '', dedupeKey = '' } = step;
    const [size, names] = [sizeOf(value), Buffer.byteLength(queue + group + dedupeKey) + bytesPerStep];
    const isFull = bytes + size > perWrite.bytes || others + names > perWrite.bytes / 2;
    if (isFull || writes.at(-1)!.length === perWrite.steps) {
      writes.push([]);
      [bytes, others] = [0, 0];
    }
    writes.at(-1)!.push(step);
    bytes += size;
    others += names;
  }
  return writes;
}
