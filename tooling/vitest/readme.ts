import { randomUUID } from 'node:crypto';
import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, it, vi } from 'vitest';
import { freePorts } from '../processes/ports.mjs';

/**
 * Runs the first TypeScript block after the text `after` of a page, and returns its exports.
 * @param page Relative to the package.
 */
export async function importBlock(packageFolder: URL, page: string, after: string): Promise<Record<string, unknown>> {
  const text = readFileSync(new URL(page, packageFolder), 'utf8');
  const code = /```ts\n(.*?)```/s.exec(text.split(after)[1] ?? '')?.[1];
  if (code === undefined) throw new Error(`${page} has no TypeScript block after "${after}"`);
  // Below the package, whose dependencies the block imports.
  const file = fileURLToPath(new URL(`.cache/block-${randomUUID()}.ts`, packageFolder));
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, code);
  return import(file).finally(() => rmSync(file));
}

export function importQuickStart(packageFolder: URL): Promise<Record<string, unknown>> {
  return importBlock(packageFolder, 'README.md', '## Quick start');
}

/** The quick start of a package's README prints what it says. Give `quickStart` if it needs a server or other set-up. */
export function quickStartTest(
  packageFolder: URL,
  printed: readonly unknown[],
  quickStart: (packageFolder: URL) => Promise<unknown> = importQuickStart,
): void {
  it('the quick start of the README works', async () => {
    const log = vi.spyOn(console, 'log').mockReturnValue();
    await quickStart(packageFolder);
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
