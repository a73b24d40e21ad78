import { expect, it } from 'vitest';
import { bytesOf, cut, machineWith } from '../../../../tooling/vitest/kv-machine.ts';
import { SectionReader } from '../../src/machines/sections.ts';

it.each([1, 7, 10_000])(
  'the section reader returns a map-only snapshot unchanged, from chunks of %i bytes',
  async (size) => {
    const snapshot = await bytesOf(machineWith(['a', 'b']).snapshot());
    expect(await bytesOf(await new SectionReader(cut(snapshot, [size])).open())).toEqual(snapshot);
  },
);

it('a truncated snapshot is rejected', async () => {
  await expect(new SectionReader(cut(Buffer.of(1))).open()).rejects.toMatchObject({ code: 'RAFT_SNAPSHOT_FAILED' });
});
