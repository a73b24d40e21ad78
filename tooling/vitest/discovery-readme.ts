import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';

/** The README of every discovery package has a row for each option of `src/discovery.ts`. */
export function discoveryOptionsTest(packageFolder: URL): void {
  const read = (path: string): string => readFileSync(new URL(path, packageFolder), 'utf8');

  it('the README has a row for every option', () => {
    const declared = /export interface \w+DiscoveryOptions \{([\s\S]*?)\n\}/.exec(read('src/discovery.ts'))?.[1] ?? '';
    const names = [...declared.matchAll(/^ {2}readonly (\w+)\??:/gm)].map(([, name]) => name);
    const rows = [...read('README.md').matchAll(/^\| `(\w+)` +\|/gm)].map(([, name]) => name);
    expect(names.length).toBeGreaterThan(0);
    expect(rows).toEqual(names);
  });
}
