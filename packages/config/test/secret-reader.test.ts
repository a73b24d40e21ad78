import { mkdirSync, renameSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { SecretReader } from '../src/node/secret-reader.js';
import { fileWith, temporaryDirectory } from './support/files.js';

/** The file system's clock, which stands still unless a test moves it. */
const times = vi.hoisted(() => ({ mtimeMs: 0, ctimeMs: 0 }));
vi.mock('node:fs/promises', async (original) => {
  const real = await original<typeof import('node:fs/promises')>();
  return { ...real, stat: async (file: string) => Object.assign(await real.stat(file), times) };
});

beforeEach(() => void vi.useFakeTimers({ toFake: ['performance'] }));
afterEach(() => void vi.useRealTimers());

/** Reads `file` once for each of `seconds`, and returns a function that reads it again. */
async function followed(file: string, seconds: number) {
  const reader = new SecretReader();
  const read = async () => (await reader.read([file])).get(file)?.text;
  for (let second = 0; second < seconds; second++) {
    await read();
    vi.advanceTimersByTime(1_000);
  }
  return read;
}

it('a file that has been at rest is read only when its stat changes', async () => {
  const file = fileWith('old');
  const read = await followed(file, 3);
  writeFileSync(file, 'new');
  expect(await read()).toBe('old');
  times.ctimeMs++;
  expect(await read()).toBe('new');
});

it('a second write within the resolution of the times is seen', async () => {
  const file = fileWith('old');
  const read = await followed(file, 2);
  writeFileSync(file, 'new');
  expect(await read()).toBe('new');
});

it("Kubernetes' swap of a link is seen, although size and times are the same", async () => {
  const directory = temporaryDirectory();
  const at = (path: string) => join(directory, path);
  const publish = (text: string) => {
    mkdirSync(at(text));
    writeFileSync(at(`${text}/token`), text);
    symlinkSync(text, at('..data_tmp'));
    renameSync(at('..data_tmp'), at('..data'));
  };
  publish('old');
  symlinkSync('..data/token', at('token'));
  const read = await followed(at('token'), 3);
  publish('new');
  expect(await read()).toBe('new');
});
