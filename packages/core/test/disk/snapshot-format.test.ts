import { expect, it } from 'vitest';
import { joinState, readThroughSessions, splitState } from '../../src/disk/snapshot-format.js';

async function* pieces(bytes: Uint8Array, size: number): AsyncGenerator<Uint8Array> {
  for (let at = 0; at < bytes.length; at += size) yield bytes.subarray(at, at + size);
}

async function whole(stream: AsyncIterable<Uint8Array>): Promise<Buffer> {
  const parts: Uint8Array[] = [];
  for await (const part of stream) parts.push(part);
  return Buffer.concat(parts);
}

it.each([1, 4, 5, 6, 13, 1_000])(
  'a snapshot that is read in chunks of %i bytes is split back into its session table and its state machine data',
  async (size) => {
    const machine = Buffer.from('the state machine');
    const bytes = await whole(joinState(['clients', ' ✓'], pieces(machine, 3)));
    const state = await splitState(pieces(bytes, size));
    expect(String(await whole(state.sessions))).toBe('clients ✓');
    expect(await whole(state.machine)).toEqual(machine);
  },
);

it('rejects a truncated snapshot, and one of another version', async () => {
  const bytes = await whole(joinState(['clients'], pieces(Buffer.alloc(0), 1)));
  await expect(readThroughSessions(pieces(bytes.subarray(0, 7), 3))).rejects.toMatchObject({
    code: 'RAFT_STORAGE_CORRUPT',
  });
  bytes[0] = 9;
  await expect(splitState(pieces(bytes, 3))).rejects.toMatchObject({ code: 'RAFT_UNSUPPORTED_VERSION' });
});
