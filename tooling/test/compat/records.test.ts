import { Readable } from 'node:stream';
import { describe, expect, test } from 'vitest';
import { writeRecords } from '../../compat/records.mjs';
import { readPinned, releasesWith } from '../../compat/releases.mjs';
import { load } from './golden-workload.js';

describe.each(releasesWith('records.json'))('release %s', (release) => {
  const pinned = readPinned(release, 'records.json');

  test("marks a member that has diverged with the same bytes as today's code", async () => {
    expect((await writeRecords(load)).diverged).toEqual(pinned.diverged);
  });

  test('has exports that are read with their sequence number', async () => {
    const { readExport } = await load('cli/values/export-file');
    const lines = Readable.from(pinned.export.split('\n'));
    expect(await readExport(lines, 'export')).toMatchObject({ pairs: [{ key: 'a' }], sequence: 1e12 });
  });
});
