import { OptionRules } from '@raft/base/helpers';
import { wantedOf } from '@raft/base/internal';

/** Returns what the option must be if the value is invalid; otherwise `undefined`. Never called with `undefined`. */
export type OptionRule = (value: unknown) => string | undefined;

export const isBoolean: OptionRule = (value) => (typeof value === 'boolean' ? undefined : 'must be true or false');

/** An integer number of `unit` from `min` to `max`, inclusive. */
export function between(min: number, max: number, unit = 'bytes'): OptionRule {
  return (value) =>
    wantedOf({ min, max }, value) && `must be a whole number of ${unit} from ${min} to ${max}, not ${String(value)}`;
}

/** A file or directory path. Rejects names that libraries treat specially, such as `:memory:`. */
export const isPath: OptionRule = (value) => {
  if (typeof value !== 'string' || value === '') return 'must be a path';
  if (value !== value.trim()) return 'must not begin or end with white space';
  if (!value.startsWith(':') && !value.startsWith('file:')) return undefined;
  return `must be a path, not ${JSON.stringify(value)}; for a store in memory use memoryStorage() of @raft/core`;
};

export const isLogger: OptionRule = (value) =>
  typeof value === 'object' && value !== null && 'warn' in value ? undefined : 'must be a Logger';

interface StoreRules {
  /** One rule for every option, by name. */
  readonly rules: Readonly<Record<string, OptionRule>>;
  /** The required options, each with a description. */
  readonly required: Readonly<Record<string, string>>;
}

/** Throws `RAFT_INVALID_CONFIG`, listing all problems. `factory` names the function that received the options. */
export function checkOptions(factory: string, options: object, { rules, required }: StoreRules): void {
  const given = options as Readonly<Record<string, unknown>>;
  const types = Object.fromEntries(Object.keys(rules).map((name) => [name, 'unknown' as const]));
  const named = new OptionRules({ call: factory, types });
  const problems = Object.entries(rules).flatMap(([name, rule]) => {
    const problem = given[name] === undefined ? required[name] && `required, ${required[name]}` : rule(given[name]);
    return problem === undefined ? [] : `${name}: ${problem}`;
  });
  named.checkAll(options, [...problems, ...named.unknownIn(options)]);
}

/** Merges the options over their defaults, ignoring those that are `undefined`. */
export function withDefaults<Options extends object, Defaults extends object>(
  options: Options,
  defaults: Defaults,
): Options & Defaults {
  const given = Object.fromEntries(Object.entries(options).filter(([, value]) => value !== undefined));
  return { ...defaults, ...given } as Options & Defaults;
}
