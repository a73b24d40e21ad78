import { memoryStorage } from '../../../src/index.js';

export const MiB = 2 ** 20;
export const copiesIn = (storage) => storage.getRange(Buffer.of(0x64, 2), Buffer.of(0x64, 3));
export const withSpace = (space) =>
  Object.assign(memoryStorage(), { diskSpace: async () => ({ totalBytes: 2_000 * MiB, ...space }) });
