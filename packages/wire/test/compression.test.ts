import { deflateSync } from 'node:zlib';
import { describe, expect, it } from 'vitest';
import { compressMessage, decompressMessage } from '../src/compression.js';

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

  it('stops at the limit, however much would follow', { tags: ['variant'] }, async () => {
    const bomb = deflateSync(Buffer.alloc(64 * 1024 * 1024));
    await expect(decompressMessage(bomb, 1024 * 1024)).rejects.toThrow(refused);
  });
});
