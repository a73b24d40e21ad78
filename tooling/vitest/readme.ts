import { readdirSync, readFileSync } from 'node:fs';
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

/** The API reference is made of doc comments, so each member of an exported `…Options` or `…Files` needs one. */
export function optionsTest(packageFolder: URL, entry = 'src/index.ts'): void {
  const read = (path: string): string => readFileSync(new URL(path, packageFolder), 'utf8');

  it('the API reference describes every option', () => {
    const exported = new Set(read(entry).match(/\w+(?:Options|Files)\b/g));
    const options = readdirSync(new URL('src', packageFolder), { recursive: true, encoding: 'utf8' })
      .filter((file) => file.endsWith('.ts'))
      .flatMap((file) => [...read(`src/${file}`).matchAll(/export interface (\w+)[^{]*\{(.*?)\n\}/gs)])
      .filter(([, name = '']) => exported.has(name))
      .flatMap(([, , body = '']) => [...body.matchAll(/(\*\/)?\n {2}(?:readonly )?(\w+)\??[:(]/g)]);
    expect(options.length).toBeGreaterThan(0);
    expect(options.filter(([, comment]) => comment === undefined).map(([, , name]) => name)).toEqual([]);
  });
}
