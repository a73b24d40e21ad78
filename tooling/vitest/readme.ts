import { readFileSync } from 'node:fs';
import { expect, it, vi } from 'vitest';
import { freePorts } from '../processes/ports.mjs';

/** The quick start of a package's README is its `test/quick-start.ts`, letter for letter, and prints what it says. */
export function quickStartTest(
  packageFolder: URL,
  quickStart: () => Promise<unknown>,
  printed: readonly unknown[],
): void {
  const read = (path: string): string => readFileSync(new URL(path, packageFolder), 'utf8');

  it('the quick start of the README works', async () => {
    expect(read('README.md')).toContain(`\`\`\`ts\n${read('test/quick-start.ts')}\`\`\``);
    const log = vi.spyOn(console, 'log').mockReturnValue();
    await quickStart();
    await vi.waitFor(() => expect(log.mock.calls).toEqual([printed]), { timeout: 30_000 });
  });
}

/** Gives a quick start that listens `count` free loopback ports, as a list in the environment variable `name`. */
export async function stubFreePorts(name: string, count: number): Promise<number[]> {
  const ports = await freePorts(count);
  vi.stubEnv(name, ports.join());
  return ports;
}

/** The README's table of options has a row for each member of the options in `source`. */
export function optionsTest(packageFolder: URL, source: string): void {
  const read = (path: string): string => readFileSync(new URL(path, packageFolder), 'utf8');

  it('the README has a row for every option', () => {
    const declared = /export interface \w+(?:Discovery|Storage)Options \{([\s\S]*?)\n\}/.exec(read(source))?.[1] ?? '';
    const names = [...declared.matchAll(/^ {2}readonly (\w+)\??:/gm)].map(([, name]) => name);
    const section = read('README.md').split('## Options')[1]?.split('\n## ')[0] ?? '';
    expect(names.length).toBeGreaterThan(0);
    expect([...section.matchAll(/^\| `(\w+)` +\|/gm)].map(([, name]) => name)).toEqual(names);
  });
}
