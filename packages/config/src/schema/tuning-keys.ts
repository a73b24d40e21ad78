import { type TuningOption, tuningEntries, type tuningOptions } from '@raft/base/internal';
import type * as z from 'zod';
import { key, optionalKey } from './key.js';
import { count, duration, flag, type Range, ratio, size, type ValueType } from './value-type.js';

const valueTypes = { duration, size, count, ratio, flag };

/** A description, with a range that is narrower than the option's, or with a default that depends on other keys. */
interface Details extends Range {
  readonly about: string;
  readonly otherwise?: string;
}

type RowOf<Key> = Extract<(typeof tuningOptions)[keyof typeof tuningOptions], { readonly key: Key }>;
type SchemaOf<Key> = ReturnType<(typeof valueTypes)[RowOf<Key>['type']]>['schema'];

type TuningKeys<Group extends string, Described> = {
  [Name in keyof Described & string]: Described[Name] extends { readonly otherwise: string }
    ? z.ZodOptional<SchemaOf<`${Group}.${Name}`>>
    : z.ZodDefault<SchemaOf<`${Group}.${Name}`>>;
};

/**
 * The keys of `group` that are tuning options of `RaftNode`, given their descriptions. Core's `tuningOptions` has the
 * type, default and range of each, and says whether it is live.
 */
export function tuningKeys<Group extends string, Described extends Readonly<Record<string, string | Details>>>(
  group: Group,
  described: Described,
): TuningKeys<Group, Described> {
  const members = Object.entries(described).map(([name, details]) => {
    const [, option] = tuningEntries.find(([, row]) => row.key === `${group}.${name}`) ?? [];
    if (option === undefined) throw new Error(`no tuning option has the key ${group}.${name}`);
    return [name, tuningKey(option, typeof details === 'string' ? { about: details } : details)];
  });
  return Object.fromEntries(members);
}

function tuningKey(option: TuningOption, { about, otherwise, ...range }: Details): z.ZodType {
  const { min = 1, max, live = false } = option;
  const type: ValueType = valueTypes[option.type]({ min, max, ...range });
  if (otherwise !== undefined) return optionalKey(about, type, { live, otherwise });
  return key(about, type, option.default, { live });
}
