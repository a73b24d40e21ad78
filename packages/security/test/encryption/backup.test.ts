import { randomBytes } from 'node:crypto';
import { Readable } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import { RaftNode } from '@raft/core';
import { decryptBackup, encryptBackup, encryptionKeyId } from '@raft/security';
import { describe, expect, it } from 'vitest';

const key = 'ab'.repeat(32);
const otherKey = 'cd'.repeat(32);
const header = 64;
const segment = 65_536 + 16;

function streamOf(bytes: Buffer, chunk = 9_999) {
  const count = Math.ceil(bytes.length / chunk);
  return Readable.from(Array.from({ length: count }, (_, i) => bytes.subarray(i * chunk, (i + 1) * chunk)));
}
const encrypt = (plain: Buffer) => buffer(encryptBackup(streamOf(plain), key));
const decrypt = (sealed: Buffer, keys = [otherKey, key]) => buffer(decryptBackup(streamOf(sealed), keys));

it.each([0, 1, 65_535, 65_536, 65_537, 200_000])('%i bytes come back, encrypted or not', async (size) => {
  const plain = randomBytes(size);
  expect((await decrypt(await encrypt(plain))).equals(plain)).toBe(true);
  expect((await decrypt(plain, [])).equals(plain)).toBe(true);
});

it('neither the content nor a repetition shows', async () => {
  const plain = Buffer.alloc(2 * 65_536, 'password');
  const one = await encrypt(plain);
  const two = await encrypt(plain);
  const starts = [one, two].flatMap((bytes) =>
    [0, segment].map((at) => bytes.toString('hex', header + at, header + at + 16)),
  );
  expect([one.includes('password'), new Set(starts).size]).toEqual([false, 4]);
});

it('a backup of format 2 stays readable', async () => {
  const sealed = Buffer.from(
    'UkFGVEJBSzJFTkNSWVBUMd+Y3yGmJWalglNefx9nQnFtAu0jFpTFGUKQu5+2dabq0hMMPOqjrSFqH80xCxhSdAroHbvCo6bjWDMVvtenx0nTN/bum0oThQ==',
    'base64',
  );
  expect(String(await decrypt(sealed))).toBe('a backup');
});

it('the missing key is named', async () => {
  const sealed = await encrypt(Buffer.from('a'));
  await expect(decrypt(sealed, [])).rejects.toThrow(`with key ${encryptionKeyId(key)}, but no key was given`);
  await expect(decrypt(sealed, [otherKey])).rejects.toThrow(`the given keys are ${encryptionKeyId(otherKey)}`);
  await expect(RaftNode.verifyBackup(streamOf(sealed))).rejects.toThrow('is encrypted: decrypt it first');
});

describe('a changed backup is rejected', async () => {
  const sealed = await encrypt(randomBytes(2 * 65_536));
  const [head, first, second, last] = [0, header, header + segment, header + 2 * segment].map((start, i, all) =>
    sealed.subarray(start, all[i + 1]),
  );
  const flipped = (at: number) => [Buffer.from(sealed).fill(sealed[at] ^ 1, at, at + 1)];
  it.each([
    ['its salt', flipped(40)],
    ['its data', flipped(100_000)],
    ['cut in the header', [head.subarray(0, 40)]],
    ['cut between segments', [head, first, second]],
    ['cut in a segment', [head, first.subarray(0, 99)]],
    ['a segment dropped', [head, first, last]],
    ['segments swapped', [head, second, first, last]],
    ['another appended', [sealed, sealed]],
  ])('%s', async (_, parts) => {
    await expect(decrypt(Buffer.concat(parts))).rejects.toMatchObject({ code: 'RAFT_STORAGE_CORRUPT' });
  });
});

it('the source is closed when the reader leaves', async () => {
  const source = streamOf(await encrypt(randomBytes(200_000)));
  for await (const _ of decryptBackup(source, [key])) break;
  expect(source.destroyed).toBe(true);
});
