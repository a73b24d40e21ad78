import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { Ballast } from '../../src/storage/ballast.js';
import * as disk from '../../src/storage/disk-space.js';

it('the file that reserves disk space needs resizing after free space has changed, after it was released, or on a nearly full disk', async () => {
  const space = { freeBytes: 2 ** 30, totalBytes: 2 ** 31 };
  using _disk = vi.spyOn(disk, 'diskSpaceAt').mockResolvedValue(space);
  const directory = mkdtempSync(join(tmpdir(), 'ballast-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const ballast = new Ballast(directory, { kind: 'directory', recoveryBytes: 0 });
  expect(ballast.isFittedTo(space)).toBe(false);
  await ballast.adjust();
  expect(ballast.isFittedTo(space)).toBe(true);
  expect(ballast.isFittedTo({ ...space, freeBytes: space.freeBytes - 256 * 1024 })).toBe(false);
  await ballast.lendTo(async () => {});
  expect(ballast.isFittedTo(space)).toBe(false);
  space.freeBytes = 100_000;
  await ballast.adjust();
  expect(ballast.isFittedTo(space)).toBe(false);
});
