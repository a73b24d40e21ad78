import { RaftError } from '@raft/base';

/** Returns what the option must be if the value is invalid; otherwise `undefined`. Never called with `undefined`. */
export type OptionRule = (value: unknown) => string | undefined;

export const isBoolean: OptionRule = (value) => (typeof value === 'boolean' ? undefined : 'must be true or false');

/** An integer number of `unit` from `min` to `max`, inclusive. */
export function between(min: number, max: number, unit = 'bytes'): OptionRule {
  return (value) => {
    if (Number.isSafeInteger(value) && (value as number) >= min && (value as number) <= max) return undefined;
    return `must be a whole number of ${unit} from ${min} to ${max}, not ${String(value)}`;
  };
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

export interface OptionRules {
  /** One rule for every option, by name. */
  readonly rules: Readonly<Record<string, OptionRule>>;
  /** The required options, each with a description. */
  readonly required: Readonly<Record<string, string>>;
}

/** Throws `RAFT_INVALID_CONFIG`, listing all problems. `factory` names the function that received the options. */
export function checkOptions(factory: string, options: object, { rules, required }: OptionRules): void {
  const given = new Map<string, unknown>(Object.entries(options).filter(([, value]) => value !== undefined));
  const problems = Object.entries(required).flatMap(([name, what]) =>
    given.has(name) ? [] : `${name}: required, ${what}`,
  );
  for (const [name, value] of given) {
    const rule = Object.hasOwn(rules, name) ? rules[name] : undefined;
    const problem = rule === undefined ? `unknown; the options are ${Object.keys(rules).join(', ')}` : rule(value);
    if (problem !== undefined) problems.push(`${name}: ${problem}`);
  }
  if (problems.length === 0) return;
  throw new RaftError('RAFT_INVALID_CONFIG', `${factory}: ${problems.join('; ')}`, { details: { problems } });
}

/** Merges the options over their defaults, ignoring those that are `undefined`. */
export function withDefaults<Options extends object, Defaults extends object>(
  options: Options,
  defaults: Defaults,
): Options & Defaults {
  const given = Object.fromEntries(Object.entries(options).filter(([, value]) => value !== undefined));
  return { ...defaults, ...given } as Options & Defaults;
}
