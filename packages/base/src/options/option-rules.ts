import { RaftError, type RaftErrorCode } from '../contracts/errors.js';
import { invalidArgument } from '../errors/invalid-argument.js';
import { isMisspelling } from './spelling.js';

type Options = Readonly<Record<string, unknown>>;

/**
 * The range of numbers that an option accepts. `unit` appears in error messages, which helps a user who has given
 * seconds for milliseconds.
 */
interface NumberRange {
  readonly min: number;
  readonly max?: number;
  readonly unit?: string;
  readonly isRequired?: boolean;
  /** By default, the number must be an integer. */
  readonly allowsFraction?: boolean;
}

/**
 * A result of `typeof`, a range, or a function that says what a wrong value must be. `unknown` leaves the check to the
 * call.
 */
type OptionType =
  | 'string'
  | 'number'
  | 'boolean'
  | 'function'
  | 'unknown'
  | NumberRange
  | ((value: unknown, options: Options) => string | undefined);

export interface OptionSpec {
  /** How messages name the call, or the argument. */
  readonly call?: string;
  readonly code?: RaftErrorCode;
  readonly types?: Readonly<Record<string, OptionType>>;
  /** Options that callers may expect although the call lacks them, each with the advice to give. */
  readonly rejects?: Readonly<Record<string, string>>;
  /** Also rejects an unknown name whose value is `null`, for arguments in which that could be meant. */
  readonly isStrict?: boolean;
}

/** Names may come from untrusted input. */
const maxNameLength = 64;
/** Objects that are often passed in place of options, and have none of their content in properties. */
const notOptions = /^(Array|Uint8Array|Map|Set|Date|RegExp|Promise|AbortSignal|AbortController|URL|URLSearchParams)$/;

/** The options whose value is never shown, even if it is a number. */
const secretNames = /secret|password|passphrase|^token$|^dsn$/i;

/**
 * Checks the options of one call. An unknown option throws, and so does one of the wrong type or range. A property that
 * is `undefined` or `null` is not checked.
 */
export class OptionRules {
  readonly #spec: OptionSpec & { readonly call: string; readonly code: RaftErrorCode };
  readonly #types: ReadonlyMap<string, OptionType>;
  readonly #ranges: readonly [string, NumberRange][];

  constructor(spec: OptionSpec) {
    this.#spec = { call: 'the call', code: 'RAFT_VALIDATION', ...spec };
    this.#types = new Map(Object.entries(spec.types ?? {}));
    this.#ranges = [...this.#types].filter((entry): entry is [string, NumberRange] => typeof entry[1] === 'object');
  }

  /** These rules with further options. */
  with(more: OptionSpec): OptionRules {
    const types = { ...more.types, ...this.#spec.types };
    const rejects = { ...this.#spec.rejects, ...more.rejects };
    return new OptionRules({ ...this.#spec, ...more, types, rejects });
  }

  /** A copy of these rules for each call, which names that call in its messages. */
  forCalls<Call extends string>(...calls: Call[]): Record<Call, OptionRules> {
    return Object.fromEntries(calls.map((call) => [call, this.with({ call })])) as Record<Call, OptionRules>;
  }

  /** Returns the options, and allocates nothing if they are plain. `surplus` is the argument that follows them. */
  check<T extends object>(options: T | undefined, surplus?: unknown): T | undefined {
    if (surplus) {
      // The method was used as a callback, as in `keys.map(method)`. The index and the collection that it then gets are
      // not options, so ignore them.
      if (typeof options !== 'object' && options !== undefined && /^(Array|Map|Set)$/.test(tagOf(surplus))) {
        return undefined;
      }
      throw this.error(`has an argument too many: ${kindOf(surplus)}. ${this.#usage()}`);
    }
    // Any falsy value means no options: a caller may pass `ttlMs && { ttlMs }`, which can be 0.
    if (!options) return undefined;
    if (typeof options !== 'object' || (options.constructor !== Object && notOptions.test(tagOf(options)))) {
      throw this.#noObject(options);
    }
    const known = this.#checkProperties(options);
    return this.#ranges.length === 0 ? known : this.#checkRanges(known);
  }

  /** Like `check`, for an argument that cannot be left out. */
  required<T extends object>(options: T, surplus?: unknown): T {
    const checked = this.check(options, surplus);
    if (checked === undefined) throw this.#noObject(options);
    return checked;
  }

  /**
   * Like `check`, for a method that ends something and is often a listener, as in `process.on('SIGTERM', stop)`. It
   * must work whatever an event passes, so only a plain object counts as options.
   */
  ofListener<T extends object>(options: T | undefined): T | undefined {
    return options?.constructor?.name === 'Object' ? this.check(options) : undefined;
  }

  /**
   * For a factory, which reports all that is wrong at once: the problem of each option of these rules. Only `undefined`
   * counts as left out, and other names are left to `unknownIn`.
   */
  problemsOf(options: object): string[] {
    return [...this.#types].flatMap(([name, type]) => {
      const value = (options as Options)[name];
      const wanted = value === undefined ? undefined : wantedOf(type, value, options as Options);
      return wanted === undefined ? [] : `${name}: must be ${wanted}, not ${shownAs(name, value)}`;
    });
  }

  /** A problem for each option that these rules do not have. */
  unknownIn(options: object): string[] {
    return Object.entries(options)
      .filter(([name, value]) => value !== undefined && !this.#types.has(name))
      .map(([name]) => `${name}: unknown; the options are ${[...this.#types.keys()].join(', ')}`);
  }

  /** Throws `RAFT_INVALID_CONFIG` with `problemsOf(options)`, and with the `others` that the factory has found. */
  checkAll(options: object, others: readonly string[] = []): void {
    const problems = [...this.problemsOf(options), ...others];
    if (problems.length > 0) throw this.invalid(problems);
  }

  /** `fatal` is false for a rejected update, after which the old options stay in use. */
  invalid(problems: readonly string[], fatal = true): RaftError {
    const message = `${this.#spec.call}: ${problems.join('; ')}`;
    return new RaftError('RAFT_INVALID_CONFIG', message, { details: { problems }, fatal });
  }

  /** A copy with only the options of these rules. */
  pick<T extends object>(options: T | undefined): T {
    const picked: Record<string, unknown> = {};
    for (const name of this.#types.keys()) {
      const value = (options as Options | undefined)?.[name];
      if (value !== undefined) picked[name] = value;
    }
    return picked as T;
  }

  /** The error for a wrong argument of this call. `problem` continues a sentence that begins with the name of the call. */
  error(problem: string, details: Options = {}): RaftError {
    return invalidArgument(`${this.#spec.call} ${problem}`, { code: this.#spec.code, details });
  }

  #checkProperties<T extends object>(options: T): T {
    let hasOthers = false;
    for (const name in options) {
      const value = options[name];
      const type = this.#types.get(name);
      if (value === undefined || type === 'unknown' || type === typeof value) continue;
      if (type === undefined) {
        hasOthers = true;
        // The fields of an error, as in `.catch(job.nack)`, are not options.
        const isOption = Object.hasOwn(options, name) && !(options instanceof Error);
        if (isOption && (value !== null || this.#spec.isStrict)) throw this.#unknown(name.slice(0, maxNameLength));
      } else if (value !== null && typeof type !== 'object') {
        this.#checkValue(name, type, options as Options);
      }
    }
    return hasOthers ? this.pick(options) : options;
  }

  /**
   * Throws if an integer option is out of range, or is required and missing. A null value becomes undefined, so that
   * the call's default applies.
   */
  #checkRanges<T extends object>(options: T): T {
    let checked = options;
    for (const [name, range] of this.#ranges) {
      const value = (options as Options)[name] as number | null | undefined;
      if (value === null) checked = { ...this.pick(checked), [name]: undefined };
      const isAbsent = value === undefined || value === null;
      if (isAbsent ? !range.isRequired : isInRange(value, range)) continue;
      const subject = range.unit === undefined ? name : `${name} (${range.unit})`;
      const problem =
        typeof value === 'number' || isAbsent
          ? `is not valid: ${subject} must be ${textOf(range)}, not ${value}`
          : `was given ${kindOf(value)} as ${subject}, which must be ${textOf(range)}`;
      throw this.error(problem, { option: name });
    }
    return checked;
  }

  #checkValue(name: string, type: OptionType, options: Options): void {
    const value = options[name];
    const wanted = wantedOf(type, value, options);
    if (wanted === undefined) return;
    throw this.error(`was given ${shownAs(name, value)} as ${name}, which must be ${wanted}`, { option: name });
  }

  #unknown(name: string): RaftError {
    const problem = `has no ${this.#spec.isStrict ? 'field' : 'option'} '${name}'`;
    const nearest = [...this.#types.keys()].find((option) => isMisspelling(name, option));
    if (nearest !== undefined) return this.error(`${problem}: did you mean '${nearest}'?`, { option: name, nearest });
    const advice = Object.entries(this.#spec.rejects ?? {}).find(([option]) => isMisspelling(name, option))?.[1];
    return this.error(`${problem}${advice === undefined ? '' : `: ${advice}`}. ${this.#usage()}`, { option: name });
  }

  #noObject(given: unknown): RaftError {
    return this.error(`was given ${kindOf(given)}, but options must be an object. ${this.#usage()}`);
  }

  #usage(): string {
    return this.#types.size === 0 ? 'It takes no options' : `It takes { ${[...this.#types.keys()].join(', ')} }`;
  }
}

/** What a wrong value must be; undefined for a right one. */
export function wantedOf(type: OptionType, value: unknown, options: Options = {}): string | undefined {
  if (typeof type === 'function') return type(value, options);
  if (typeof type === 'object') return isInRange(value, type) ? undefined : textOf(type);
  return type === 'unknown' || type === typeof value ? undefined : `a ${type}`;
}

function isInRange(value: unknown, { min, max = Number.POSITIVE_INFINITY, allowsFraction }: NumberRange): boolean {
  const isNumber = allowsFraction ? Number.isFinite(value) : Number.isSafeInteger(value);
  return isNumber && (value as number) >= min && (value as number) <= max;
}

function textOf({ min, max, allowsFraction }: NumberRange): string {
  return `${allowsFraction ? 'a number' : 'an integer'} ${max === undefined ? `of at least ${min}` : `from ${min} to ${max}`}`;
}

function shownAs(name: string, value: unknown): string {
  return typeof value === 'number' && secretNames.test(name) ? 'a number' : kindOf(value);
}

function tagOf(value: unknown): string {
  return Object.prototype.toString.call(value).slice('[object '.length, -1);
}

/**
 * Describes a value for an error message, such as `42` or `a string`. The text of a string is never shown, because it
 * may be a secret.
 */
function kindOf(value: unknown): string {
  if (typeof value === 'number' || typeof value === 'boolean' || value === null || value === undefined) {
    return String(value);
  }
  const kind = typeof value === 'object' && tagOf(value) !== 'Object' ? tagOf(value) : typeof value;
  return `${/^[aeio]/i.test(kind) ? 'an' : 'a'} ${kind}`;
}
