import { readFileSync } from 'node:fs';

/** How a relative name is completed, as in resolv.conf(5). */
export interface SearchList {
  readonly search: readonly string[];
  readonly ndots: number;
}

export function parseResolvConf(text: string): SearchList {
  let list: SearchList = { search: [], ndots: 1 };
  for (const line of text.split('\n')) {
    const [keyword, ...values] = line
      .replace(/[#;].*/, '')
      .trim()
      .split(/\s+/);
    if (keyword === 'search' || keyword === 'domain') list = { ...list, search: values };
    const ndots = keyword === 'options' ? values.findLast((value) => /^ndots:\d+$/.test(value)) : undefined;
    if (ndots !== undefined) list = { ...list, ndots: Number(ndots.slice('ndots:'.length)) };
  }
  return list;
}

/** Empty on a system without that file. */
export function systemSearchList(): SearchList {
  try {
    return parseResolvConf(readFileSync('/etc/resolv.conf', 'utf8'));
  } catch {
    return parseResolvConf('');
  }
}

/** The absolute names to try, in order, without their final dot. */
export function candidatesFor(name: string, { search, ndots }: SearchList): string[] {
  if (name.endsWith('.')) return [name.slice(0, -1)];
  const completed = search.map((domain) => `${name}.${domain}`.replace(/\.+$/, ''));
  return [...new Set(name.split('.').length > ndots ? [name, ...completed] : [...completed, name])];
}
