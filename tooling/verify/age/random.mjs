import { createCipheriv, createHash } from 'node:crypto';

/** Random data that depend only on the seed. A cipher gives them fast, and they do not compress. @param {number} seed */
export function seeded(seed) {
  const key = createHash('sha256').update(String(seed)).digest();
  const cipher = createCipheriv('aes-256-ctr', key, Buffer.alloc(16));
  const bytes = (/** @type {number} */ length) => cipher.update(Buffer.alloc(length));
  return {
    bytes,
    below: (/** @type {number} */ limit) => bytes(4).readUInt32LE() % limit,
    name: () => bytes(8).toString('hex'),
  };
}

/** @typedef {ReturnType<typeof seeded>} Random */
