import { RaftError } from '../contracts/errors.js';

/** Says what an option must be, when the value is not that; `undefined` when it is. Never asked about `undefined`. */
export type OptionRule = (value: unknown) => string | undefined;

export const isBoolean: OptionRule = (value) => (typeof value === 'boolean' ? undefined : 'must be true or false');

/** A whole number of `unit`, both ends included. */
export function between(min: number, max: number, unit = 'bytes'): OptionRule {
  return (value) => {
    if (Number.isSafeInteger(value) && (value as number) >= min && (value as number) <= max) return undefined;
    return `must be a whole number of ${unit} from ${min} to ${max}, not ${String(value)}`;
  };
}

/** The path of a file or directory, which libraries with names of another kind might take for something else. */
export const isPath: OptionRule = (value) => {
  if (typeof value !== 'string' || value === '') return 'must be a path';
  if (value !== value.trim()) return 'must not begin or end with white space';
  if (!value.startsWith(':') && !value.startsWith('file:')) return undefined;
  return `must be a path, not ${JSON.stringify(value)}; for a store in memory use memoryStorage() of @raft/core`;
};

export const isLogger: OptionRule = (value) =>
  typeof value === 'object' && value !== null && 'warn' in value ? undefined : 'must be a Logger';

export interface OptionRules {
  /** By the name of the option: every option has one. */
  readonly rules: Readonly<Record<string, OptionRule>>;
  /** Names that must be there, each with what it is. */
  readonly required: Readonly<Record<string, string>>;
}

/** Throws `RAFT_INVALID_CONFIG` with every problem at once. `factory` is what the options were given to. */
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

/** The options without those that are `undefined`, over their defaults. */
export function withDefaults<Options extends object, Defaults extends object>(
  options: Options,
  defaults: Defaults,
): Options & Defaults {
  const given = Object.fromEntries(Object.entries(options).filter(([, value]) => value !== undefined));
  return { ...defaults, ...given } as Options & Defaults;
}
