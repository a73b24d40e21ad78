import { describe, expect, it } from 'vitest';
import { compressMessage, decompressMessage } from '../src/index.js';

const refused = expect.objectContaining({ code: 'RAFT_CONNECTION_FAILED' });

describe('compression', () => {
  it('round-trips a message', async () => {
    const bytes = Buffer.from('raft '.repeat(10_000));
    const small = await compressMessage(bytes, 6);
    expect(small.length).toBeLessThan(bytes.length / 20);
    expect(await decompressMessage(small, bytes.length)).toStrictEqual(bytes);
  });

  it('rejects corrupt bytes', async () => {
    await expect(decompressMessage(Buffer.from('not compressed'), 100)).rejects.toThrow(refused);
  });
});
