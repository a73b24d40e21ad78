import { RaftError, type RaftErrorCode } from '../contracts/errors.js';
import { isMisspelling, spellingsOf } from './spelling.js';

type Options = Readonly<Record<string, unknown>>;

/**
 * A result of `typeof`, or a function that says what a wrong value must be. `unknown` leaves the check to the call. So does
 * `label`, which marks an option that does not change what the call does: a similar name, such as `request` beside `requestId`, is harmless.
 */
type OptionType =
  | 'string'
  | 'number'
  | 'boolean'
  | 'function'
  | 'unknown'
  | 'label'
  | ((value: unknown, options: Options) => string | undefined);

/**
 * Names that ask for a behaviour, such as an expiry. `names` is matched in lower case, without separators, with and without a
 * unit. The error suggests `option` if the call has it, and otherwise gives the `advice`.
 */
export interface Request {
  readonly names: RegExp;
  readonly option?: string;
  readonly advice?: string;
}

export interface OptionSpec {
  /** How messages name the call, or the argument. */
  readonly call?: string;
  readonly code?: RaftErrorCode;
  readonly types?: Readonly<Record<string, OptionType>>;
  readonly requests?: readonly Request[];
  /** Rejects every unknown name, also with the value `null`, for arguments in which none is harmless. */
  readonly isStrict?: boolean;
}

/** Each call warns about this many names, because they may come from a request. */
const maxWarnings = 32;
const maxNameLength = 64;
/** Objects that are often passed in place of options, and have none of their content in properties. */
const notOptions = /^(Array|Uint8Array|Map|Set|Date|RegExp|Promise|AbortSignal|AbortController|URL|URLSearchParams)$/;

/**
 * Checks the options of one call. An unknown name is rejected if it is a misspelt option or a request that the call would not
 * fulfil. Any other is dropped with one process warning. A property that is `undefined` or `null` is not checked.
 *
 * @internal
 */
export class OptionRules {
  readonly #spec: Required<OptionSpec>;
  readonly #types: ReadonlyMap<string, OptionType>;
  readonly #warned = new Set<string>();

  constructor({
    call = 'the call',
    code = 'RAFT_VALIDATION',
    types = {},
    requests = [],
    isStrict = false,
  }: OptionSpec) {
    this.#spec = { call, code, types, requests, isStrict };
    this.#types = new Map(Object.entries(types));
  }

  /** These rules with further options and requests. */
  with(more: OptionSpec): OptionRules {
    const { types, requests } = this.#spec;
    const merged = { types: { ...more.types, ...types }, requests: [...(more.requests ?? []), ...requests] };
    return new OptionRules({ ...this.#spec, ...more, ...merged });
  }

  /**
   * Returns the options without unknown properties, so that the calls below do not warn again. It allocates nothing if there are
   * none. `surplus` is the argument that follows the options.
   */
  check<T extends object>(options: T | undefined, surplus?: unknown): T | undefined {
    if (surplus !== undefined) throw this.error(`has an argument too many: ${kindOf(surplus)}. ${this.#usage()}`);
    // `isBrief && { ttlMs }` gives false for no options.
    if (options === undefined || options === null || (options as unknown) === false) return undefined;
    if (typeof options !== 'object' || (options.constructor !== Object && notOptions.test(tagOf(options)))) {
      throw this.error(`was given ${kindOf(options)}, but options must be an object. ${this.#usage()}`);
    }
    let hasUnknown = false;
    for (const name in options) {
      const value = options[name];
      if (value === undefined) continue;
      const type = this.#types.get(name);
      if (type === undefined) hasUnknown = true;
      if (
        (value === null && (type !== undefined || !this.#spec.isStrict)) ||
        type === 'unknown' ||
        type === 'label' ||
        type === typeof value
      )
        continue;
      if (type !== undefined) this.#checkValue(name, type, options as Options);
      else if (Object.hasOwn(options, name)) this.#checkUnknown(name.slice(0, maxNameLength));
    }
    return hasUnknown ? this.pick(options) : options;
  }

  /** Like `check`, for an argument that cannot be left out. */
  required<T extends object>(options: T, surplus?: unknown): T {
    const checked = this.check(options, surplus);
    if (checked === undefined)
      throw this.error(`was given ${options}, but options must be an object. ${this.#usage()}`);
    return checked;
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
    return new RaftError(this.#spec.code, `${this.#spec.call} ${problem}`, { fatal: false, details });
  }

  #checkValue(name: string, type: OptionType, options: Options): void {
    const value = options[name];
    const wanted = typeof type === 'function' ? type(value, options) : `a ${type}`;
    if (wanted === undefined) return;
    throw this.error(`was given ${kindOf(value)} as ${name}, which must be ${wanted}`, { option: name });
  }

  #checkUnknown(name: string): void {
    if (this.#warned.has(name)) return;
    const noun = this.#spec.isStrict ? 'field' : 'option';
    const spellings = spellingsOf(name);
    const requests = this.#spec.requests.filter(({ names }) => spellings.some((one) => names.test(one)));
    const nearest =
      requests.find(({ option = '' }) => this.#types.has(option))?.option ??
      [...this.#types].find(([option, type]) => type !== 'label' && isMisspelling(name, option))?.[0];
    if (nearest !== undefined) {
      throw this.error(`has no ${noun} '${name}': did you mean '${nearest}'?`, { option: name, nearest });
    }
    if (requests.length > 0 || this.#spec.isStrict) {
      const advice = requests[0]?.advice === undefined ? '' : `: ${requests[0].advice}`;
      throw this.error(`has no ${noun} '${name}'${advice}. ${this.#usage()}`, { option: name });
    }
    if (this.#warned.size === maxWarnings) return;
    this.#warned.add(name);
    const message = `${this.#spec.call} has no option ${JSON.stringify(name)}, and ignores it. ${this.#usage()}`;
    process.emitWarning(message, { type: 'RaftOptionWarning' });
  }

  #usage(): string {
    return this.#types.size === 0 ? 'It takes no options' : `It takes { ${[...this.#types.keys()].join(', ')} }`;
  }
}

function tagOf(value: unknown): string {
  return Object.prototype.toString.call(value).slice('[object '.length, -1);
}

/** Strings are not shown, because one in the wrong place may be a secret. */
function kindOf(value: unknown): string {
  if (typeof value === 'number' || typeof value === 'boolean' || value === null) return String(value);
  const kind = typeof value === 'object' && tagOf(value) !== 'Object' ? tagOf(value) : typeof value;
  return `${/^[aeio]/i.test(kind) ? 'an' : 'a'} ${kind}`;
}
