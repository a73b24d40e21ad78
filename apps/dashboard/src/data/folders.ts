import type { Entry, Page } from './map.js';

/** A key, or all keys that go on beyond the next slash. */
export type Row = { readonly entry: Entry } | { readonly folder: string };

export interface Listing {
  readonly rows: readonly Row[];
  /** Where the next page starts. */
  readonly next: string | null;
}

export const pageSize = 25;

export const dataLink = (prefix: string, key?: string): string =>
  `#/data/${[prefix, ...(key === undefined ? [] : [key])].map(encodeKey).join('/')}`;

/** A key from etcd's protocol may have a lone surrogate, which no address can hold. */
const encodeKey = (text: string): string => encodeURIComponent(text.replace(/\p{Surrogate}/gu, '\ufffd'));

/** The folders that lead to a prefix, from the outermost. */
export const foldersOf = (prefix: string): string[] =>
  [...prefix.matchAll(/\//g)].map(({ index }) => prefix.slice(0, index + 1));

/** One page of what lies directly under a prefix. It skips over each folder, so its work does not depend on their sizes. */
export async function listing(
  prefix: string,
  from: string | undefined,
  read: (query: object) => Promise<Page>,
): Promise<Listing> {
  const rows: Row[] = [];
  let start = from ?? prefix;
  for (let limit = pageSize + 1; ;) {
    const page = await read({ type: 'range', prefix, start, limit });
    for (const entry of page.entries) {
      if (entry.key < start) continue;
      if (rows.length === pageSize) return { rows, next: start };
      const slash = entry.key.indexOf('/', prefix.length);
      rows.push(slash < 0 ? { entry } : { folder: entry.key.slice(0, slash + 1) });
      // The character 0 comes right after the slash.
      start = slash < 0 ? `${entry.key}\0` : `${entry.key.slice(0, slash)}0`;
    }
    if (page.next === null) return { rows, next: null };
    // What follows a folder is likely to be another, whose values would be read in vain.
    limit = 'folder' in rows.at(-1)! ? 1 : pageSize + 1;
  }
}
