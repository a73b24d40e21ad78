import { memoryStorage } from '../../../src/index.js';

export const MiB = 2 ** 20;

/** A store that reports a disk of 2,000 MiB. */
export const withSpace = (space) =>
  Object.assign(memoryStorage(), { diskSpace: async () => ({ totalBytes: 2_000 * MiB, ...space }) });
