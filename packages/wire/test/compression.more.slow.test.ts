import { deflateSync } from 'node:zlib';
import { describe, expect, it } from 'vitest';
import { decompressMessage } from '../src/index.js';

const refused = expect.objectContaining({ code: 'RAFT_CONNECTION_FAILED' });

describe('compression', () => {
  it('stops at the limit, however much would follow', async () => {
    const bomb = deflateSync(Buffer.alloc(64 * 1024 * 1024));
    await expect(decompressMessage(bomb, 1024 * 1024)).rejects.toThrow(refused);
  });
});
