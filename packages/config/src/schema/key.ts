import * as z from 'zod';
import { path, type ValueType } from './value-type.js';

/** What the reference, the JSON Schema and the errors say about a key. */
export interface KeyInfo {
  /** What the key does, in a sentence or two. */
  readonly about: string;
  readonly type: Omit<ValueType, 'schema'>;
  /** In file notation; null if there is none. */
  readonly default: string | null;
  /** What applies when a key without a default is not set; null if nothing does. */
  readonly otherwise: string | null;
  /** Whether a reload applies it. */
  readonly live: boolean;
}

interface Facts {
  /** Whether a reload applies it. Default false. */
  readonly live?: boolean;
  /** What applies when the key is not set, if that depends on other keys. */
  readonly otherwise?: string;
}

/** Every member of a group is optional, so the group is too. */
type Member = z.ZodOptional | z.ZodDefault | z.ZodPrefault;

const keys = new WeakMap<z.core.$ZodType, KeyInfo>();
const groups = new WeakMap<z.core.$ZodType, string>();

/** A key that must be set. */
export function requiredKey<S extends z.ZodType>(about: string, type: ValueType<S>): S {
  return noted(type.schema.clone(), { about, type, default: null, otherwise: null, live: false });
}

/** A key that may be left out. */
export function optionalKey<S extends z.ZodType>(
  about: string,
  type: ValueType<S>,
  { live = false, otherwise }: Facts = {},
): z.ZodOptional<S> {
  return noted(type.schema.optional(), { about, type, default: null, otherwise: otherwise ?? null, live });
}

/** A key with a default, given in resolved form: milliseconds or bytes. `otherwise` describes one that differs between machines. */
export function key<S extends z.ZodType>(
  about: string,
  type: ValueType<S>,
  value: z.util.NoUndefined<z.output<S>>,
  { live = false, otherwise }: Facts = {},
): z.ZodDefault<S> {
  const shown =
    otherwise === undefined ? { default: type.format(value), otherwise: null } : { default: null, otherwise };
  return noted(type.schema.default(value), { about, type, ...shown, live });
}

/** The key `NAME_file` for the secret `NAME`. The loader reads the file, and sets the secret. */
export const secretFileKey = (name: string, facts: Facts = {}) =>
  optionalKey(`Instead of \`${name}\`: a file that holds it.`, path(), facts);

/** Every schema has its own message, because zod's are global, and the application may replace them. */
export const groupError = { error: (): string => 'a group of keys' };

/** Keys that belong together. Any other key in it is an error. */
export function group<K extends Readonly<Record<string, Member>>>(about: string, members: K) {
  const object = z.strictObject(members, groupError);
  // Every member may be missing.
  const schema = object.prefault({} as z.input<typeof object>);
  groups.set(schema, about);
  return schema;
}

/** A group as it is written: every key may be left out. */
export type GroupConfig<S extends z.ZodType> = NonNullable<z.input<S>>;

export const keyInfoOf = (schema: z.core.$ZodType): KeyInfo | undefined => keys.get(schema);
/** The description of a group. */
export const aboutGroup = (schema: z.core.$ZodType): string | undefined => groups.get(schema);

function noted<S extends z.ZodType>(schema: S, info: KeyInfo): S {
  keys.set(schema, info);
  return schema;
}
