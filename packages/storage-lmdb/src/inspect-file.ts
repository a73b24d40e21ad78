import { closeSync, openSync, statSync } from 'node:fs';
import { endianness } from 'node:os';
import type { SideFiles, StoreErrors } from '@raft/core/storage';
import { validateFile } from './validate.js';

/** LMDB's file layout depends on the platform. `validateFile` supports only this one. */
const canValidate = endianness() === 'LE' && process.arch.includes('64');

export interface InspectOptions {
  readonly sideFiles: SideFiles;
  readonly errors: StoreErrors;
  readonly allowsLoss: boolean;
}

/** Rejects a file that is foreign, corrupt, or has lost synced writes. The caller holds its lock. */
export function inspectFile(path: string, { sideFiles, errors, allowsLoss }: InspectOptions): void {
  if (statSync(path).size === 0) {
    sideFiles.assertNew(path);
    return;
  }
  const descriptor = openSync(path, 'r');
  try {
    const [synced] = sideFiles.readMark() ?? [];
    sideFiles.checkLoss(canValidate ? validateFile(descriptor, synced, errors) : undefined, allowsLoss);
  } finally {
    closeSync(descriptor);
  }
}
