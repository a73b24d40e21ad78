import { tuningEntries } from '@raft/base/internal';

/** The full name of the key of each tuning option that has one. */
export const optionKeys = tuningEntries.flatMap(([option, { key }]) => (key ? [[option, key] as const] : []));
