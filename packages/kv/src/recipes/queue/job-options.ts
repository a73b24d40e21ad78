/** The options of a job: the version of the map that each needs, its check, and the places that carry it. */
import {
  type Fields,
  integerProblem,
  isObject,
  optionalIntegerProblem,
  type Problem,
  unknownFieldProblem,
} from '../../checks/fields.js';
import { latestVersion, since } from '../../versions.js';
import type { KvJobOptions } from './types.js';

export const maxPriority = 1_000_000_000;
const maxDate = 1e13;
/** The longest delay of a job: about 30 years, so that every due time is a safe integer. */
export const maxDelayMs = 1e12;
const maxNameLength = 1_000;

/**
 * - `meta`: it is stored with the job.
 * - `schedule`: a schedule can give it to its jobs.
 * - `claim`: a worker gets it.
 * - `info`: `get` and `list` return it.
 */
type Place = 'meta' | 'schedule' | 'claim' | 'info';

interface JobOption {
  readonly version: number;
  readonly places: readonly Place[];
  /** Called for a value that is not undefined. */
  problem(value: unknown, options: Fields): Problem;
}

/** Rejections list the names in this order, and are replicated results. So a new option goes to the end. */
const jobOptions = {
  delayMs: { version: since.queues, places: [], problem: (value) => integerProblem('delayMs', value, 0, maxDelayMs) },
  priority: {
    version: since.queues,
    places: ['meta', 'schedule', 'info'],
    problem: (value) => integerProblem('priority', value, -maxPriority, maxPriority),
  },
  dedupeKey: {
    version: since.queues,
    places: ['meta', 'schedule', 'info'],
    problem: (value) => nameProblem('dedupeKey', value),
  },
  group: {
    version: since.queues,
    places: ['meta', 'schedule', 'claim', 'info'],
    problem: (value) => nameProblem('group', value),
  },
  attempts: {
    version: since.queues,
    places: ['meta', 'schedule', 'info'],
    problem: (value) => integerProblem('attempts', value, 1),
  },
  backoff: { version: since.queues, places: ['meta', 'schedule'], problem: backoffProblem },
  id: { version: since.jobControls, places: ['meta', 'claim', 'info'], problem: ownIdProblem },
  runAt: {
    version: since.jobControls,
    places: [],
    problem: (value, { delayMs }) =>
      delayMs === undefined ? integerProblem('runAt', value, 0, maxDate) : 'give either delayMs or runAt',
  },
  runTimeoutMs: {
    version: since.jobControls,
    places: ['meta', 'schedule', 'claim', 'info'],
    problem: (value) => integerProblem('runTimeoutMs', value, 1, maxDelayMs),
  },
  maxStalls: {
    version: since.jobControls,
    places: ['meta', 'schedule', 'info'],
    problem: (value) => integerProblem('maxStalls', value, 0),
  },
  trace: {
    version: since.jobControls,
    places: ['meta', 'claim'],
    problem: (value) => (isTraceparent(value) ? undefined : 'trace must be a W3C traceparent'),
  },
} as const satisfies Record<keyof KvJobOptions, JobOption>;

type Name = keyof typeof jobOptions;

/**
 * An object that has all options of a place, apart from `Except`. The order of its fields is stored or replicated, so
 * each place writes them out, and checks with `satisfies` that none is missing.
 */
export type WithOptionsOf<P extends Place, Except extends Name = never> = Fields & {
  readonly [N in Exclude<Name, Except> as P extends (typeof jobOptions)[N]['places'][number] ? N : never]: unknown;
};

const rows = Object.entries(jobOptions) as readonly (readonly [Name, JobOption])[];

/** The options that a schedule can give to its jobs at a version of the map. */
export const scheduledOptionNamesAt = (known: number): Name[] =>
  rows.flatMap(([name, { version, places }]) => (version <= known && places.includes('schedule') ? name : []));

/** The options that a version of the map knows. */
export const optionNamesAt = (known: number): Name[] =>
  rows.flatMap(([name, { version }]) => (version <= known ? name : []));

/** The options that a caller gives. The client adds `trace` itself. */
export const jobOptionNames = Object.keys(jobOptions).filter((name) => name !== 'trace') as readonly Exclude<
  Name,
  'trace'
>[];

/** The version of the map that these options need. They may be malformed. */
export function optionsVersionOf(options: Fields): number {
  let needed: number = since.queues;
  for (const [name, { version }] of rows) {
    if (version <= needed || options[name] === undefined) continue;
    // The version decides the text of a rejection, and released logs count null as given only for `trace`.
    if (options[name] !== null || name === 'trace') needed = version;
  }
  return needed;
}

/** @internal */
export function jobOptionsProblem(options: Fields): Problem {
  return optionsProblemAt(latestVersion, options);
}

/** Checks the options that a version of the map knows, and ignores all other fields. */
export function optionsProblemAt(known: number, options: Fields): Problem {
  for (const [name, option] of rows) {
    if (option.version > known || options[name] === undefined) continue;
    const problem = option.problem(options[name], options);
    if (problem !== undefined) return problem;
  }
  return undefined;
}

export const isTraceparent = (text: unknown): text is string =>
  typeof text === 'string' && /^00-[0-9a-f]{32}-[0-9a-f]{16}-[0-9a-f]{2}$/.test(text);

/** Validates the caller-chosen id of a job or schedule. */
export function ownIdProblem(id: unknown): Problem {
  const isValid = typeof id === 'string' && /^[^\p{Surrogate}]{1,256}$/u.test(id);
  return isValid ? undefined : 'id must be well-formed text of 1 to 256 characters';
}

function backoffProblem(backoff: unknown): Problem {
  if (!isObject(backoff)) return 'backoff must be a delay in milliseconds, or { delayMs, factor, maxDelayMs, jitter }';
  const within = (name: string, min: number, max: number): Problem => {
    const { [name]: value = min } = backoff;
    const isValid = typeof value === 'number' && value >= min && value <= max;
    return isValid ? undefined : `backoff.${name} must be a number from ${min} to ${max}`;
  };
  return (
    unknownFieldProblem('backoff', backoff, ['delayMs', 'factor', 'maxDelayMs', 'jitter']) ??
    integerProblem('backoff.delayMs', backoff.delayMs, 0, maxDelayMs) ??
    optionalIntegerProblem('backoff.maxDelayMs', backoff.maxDelayMs, backoff.delayMs as number, maxDelayMs) ??
    within('factor', 1, 100) ??
    within('jitter', 0, 1)
  );
}

export function nameProblem(what: string, name: unknown): Problem {
  const isValid = typeof name === 'string' && name !== '' && name.length <= maxNameLength;
  return isValid ? undefined : `${what} must be a string of 1 to ${maxNameLength} characters`;
}
