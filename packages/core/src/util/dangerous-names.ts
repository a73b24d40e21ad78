import { plainName } from './spelling.js';

/**
 * The unknown names that throw, because ignoring one does lasting harm: `set(key, value, { ex: 60 })` would make a
 * permanent key. Each key is an option, and its value lists other names for it. A row applies to the calls that have
 * the option, and to those that name it in `rejects`. docs/reference/map.md has the same table.
 *
 * To add a name breaks the programs that pass it harmlessly, so it needs a major release.
 */
export const dangerousNames = {
  ttlMs: ['ex', 'px', 'expire', 'expiresIn', 'expiresAt', 'maxAge'],
  lease: ['leaseId'],
  expect: ['nx', 'xx', 'ifAbsent', 'ifNotExists', 'version'],
  prefix: [],
  revision: [],
  from: [],
  delayMs: [],
  runAt: [],
  dedupeKey: [],
  timeZone: ['tz'],
  clusterId: [],
  jobId: [],
  olderThan: ['limit'],
  dryRun: [],
  crl: ['checkServerIdentity'],
} as const;

export type DangerousOption = keyof typeof dangerousNames;

/** The row that lists `name`, in any case, in the plural, and with any separators or unit of time. */
export function dangerousOptionOf(name: string): DangerousOption | undefined {
  const options = Object.keys(dangerousNames) as DangerousOption[];
  const spellings = [plainName(name), plainName(name.replace(/s$/i, ''))];
  const isName = (listed: string): boolean => spellings.includes(plainName(listed));
  return options.find((option) => [option, ...dangerousNames[option]].some(isName));
}

/** False for `{ nx: false }` and `{ ex: 0 }`, which ask for what happens anyway. Version 0 means an absent key. */
export function asksForSomething(name: string, value: unknown): boolean {
  return Boolean(value) || (name === 'version' && value === 0);
}
