/** Property tests that take a valid input, and replace one of its fields at a time by a wrong value. */
import { inspect } from 'node:util';
import * as fc from 'fast-check';
import { forgedLength, refuseForgedLengths } from './forged-length.ts';

/** Named, so that a failure says which value caused it. Each use gets a new value, because the code may change it. */
type Values = Readonly<Record<string, () => unknown>>;

const nested = (depth: number): unknown => Array.from({ length: depth }).reduce((inner) => ({ a: inner }), 1);
const fail = (thrown: unknown) => (): never => {
  throw thrown;
};

/** What can arrive as JSON. */
export const jsonValues: Values = {
  null: () => null,
  fraction: () => 1.5,
  unprintable: () => ({ toString: 1, valueOf: 1, constructor: null }),
  forgedLength: () => ({ length: forgedLength }),
  absent: () => undefined,
  true: () => true,
  false: () => false,
  zero: () => 0,
  negative: () => -1,
  tiny: () => 1e-7,
  forgedCount: () => forgedLength,
  beyondTimers: () => 2 ** 31,
  beyondUint32: () => 2 ** 32,
  largestSafe: () => Number.MAX_SAFE_INTEGER,
  beyondDates: () => 1e300,
  digits: () => '5',
  empty: () => '',
  long: () => '%€/'.repeat(1_500),
  loneSurrogate: () => 'a\ud800',
  controls: () => 'a\0\n\x1b"\\',
  recipeKey: () => '_coordination/queue/q/jobs/',
  protoName: () => '__proto__',
  inheritedName: () => 'constructor',
  emptyList: () => [],
  list: () => ['a'],
  listOfNull: () => [null],
  emptyObject: () => ({}),
  protoKey: () => JSON.parse('{"__proto__":{"polluted":1}}'),
  deep: () => nested(900),
};

/** What a program can pass, and what its callbacks can return. */
export const anyValues: Values = {
  ...jsonValues,
  NaN: () => Number.NaN,
  Infinity: () => Number.POSITIVE_INFINITY,
  bigint: () => 5n,
  symbol: () => Symbol('given'),
  withoutPrototype: () => Object.create(null),
  sparse: () => new Array(2),
  date: () => new Date(Number.NaN),
  bytes: () => Buffer.from('ab'),
  controller: () => new AbortController(),
  cycle: () => {
    const list: unknown[] = [];
    list.push({ list });
    return list[0];
  },
  throwingGetter: () => Object.defineProperty({}, 'a', { enumerable: true, get: fail(new Error('a getter threw')) }),
  returnsBigint: () => () => 5n,
  throws: () => fail(new Error('a callback threw')),
  throwsNull: () => fail(null),
  rejects: () => () => Promise.reject(new Error('a callback rejected')),
  rejectsUnprintable: () => () => Promise.reject(Object.create(null)),
};

/** Every field gets these, whatever the seed: most faults show with one of them. */
const always = ['null', 'fraction', 'unprintable', 'forgedLength'];

/** `RAFT_SPOIL_VALUES=100` draws that many values for each field, from a fresh seed unless `RAFT_SPOIL_SEED` names one. */
const { RAFT_SPOIL_VALUES: longRun, RAFT_SPOIL_SEED: givenSeed } = process.env;
const seed = Number(givenSeed ?? (longRun === undefined ? 1 : Date.now() % 1e9));

/** The parameters of fast-check for another property that belongs to these tests, with `runs` in a short run. */
export const longRunsOf = (runs: number): { seed: number; numRuns: number } => ({
  seed,
  numRuns: runs * Number(longRun ?? 1),
});

const wholes = new WeakSet<object>();

/** Marks an object that is replaced as a whole, but whose fields are left alone. */
export function whole<T extends object>(value: T): T {
  wholes.add(value);
  return value;
}

function pathsOf(value: unknown, path: readonly string[] = []): (readonly string[])[] {
  const hasFields = (Array.isArray(value) || value?.constructor === Object) && !wholes.has(value as object);
  const inner = hasFields ? Object.entries(value as object).flatMap(([key, one]) => pathsOf(one, [...path, key])) : [];
  return path.length === 0 ? inner : [path, ...inner];
}

function replaced<T>(value: T, [key = '', ...rest]: readonly string[], wrong: unknown): T {
  const copy = Array.isArray(value) ? [...value] : { ...value };
  copy[key] = rest.length === 0 ? wrong : replaced(value[key], rest, wrong);
  return copy as T;
}

export interface SpoilOptions {
  /** Default `jsonValues`. */
  readonly values?: Values;
  /** How many values are drawn for each field, besides those that it always gets. Default 2. */
  readonly draws?: number;
}

/**
 * Calls `check` several times for each field of `sample`, at any depth. `check` gets a function that copies a valid input
 * of the sample's shape, with a wrong value in that field. It fails if `check` does, if an error is left unhandled,
 * or if a forged length is allocated.
 */
export async function spoilEachField<T extends object>(
  sample: T,
  check: (spoil: (valid: T) => T) => unknown,
  { values = jsonValues, draws = 2 }: SpoilOptions = {},
): Promise<void> {
  const names = fc.constantFrom(...Object.keys(values));
  const wrongValues = fc.oneof(
    { arbitrary: names, weight: 4 },
    { arbitrary: fc.record({ json: fc.json() }), weight: 1 },
  );
  const examples = always.filter((name) => name in values).map((name): [string] => [name]);
  const numRuns = examples.length + Number(longRun ?? draws);
  using unhandled = collectUnhandled();
  for (const path of pathsOf(sample)) {
    let last: unknown;
    const property = fc.property(wrongValues, async (drawn) => {
      last = drawn;
      const wrong = (): unknown => (typeof drawn === 'string' ? values[drawn]() : JSON.parse(drawn.json));
      const run = (): unknown => check((valid) => replaced(valid, path, wrong()));
      await (drawn === 'forgedLength' || drawn === 'forgedCount' ? refuseForgedLengths(run) : run());
      await unhandled.check();
    });
    // Fields get different values. A failure is not shrunk, because it may have ended what the test runs on.
    const ownSeed = seed + fc.hash(`${path} ${Object.keys(sample)}`);
    const parameters = { seed: ownSeed, numRuns, examples, plugins: [fc.unbiased()], endOnFailure: true };
    await fc.assert(property, parameters).catch((report: Error) => {
      const cause = report.cause ?? report;
      const message = `with ${inspect(last)} at ${path.join('.')} (RAFT_SPOIL_SEED=${seed})`;
      throw new Error(`${message}: ${(cause as Error).message}`, { cause });
    });
  }
}

/** Vitest would report these errors too, but not the input that caused them. */
function collectUnhandled(): Disposable & { check(): Promise<void> } {
  const errors: unknown[] = [];
  const collect = (error: unknown): void => void errors.push(error);
  process.on('uncaughtException', collect).on('unhandledRejection', collect);
  return {
    async check() {
      // Node reports a rejection only after the pending promise callbacks have run.
      await new Promise((resolve) => setImmediate(resolve));
      if (errors.length > 0) throw new Error(`unhandled: ${inspect(errors[0])}`, { cause: errors[0] });
      if ('polluted' in {}) throw new Error('Object.prototype was changed');
    },
    [Symbol.dispose]: () => void process.off('uncaughtException', collect).off('unhandledRejection', collect),
  };
}
