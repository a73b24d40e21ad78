import type { HealthFinding, HealthProbe } from '../../../api/health.js';
import { RaftError } from '../../../contracts/errors.js';
import type { Storage } from '../../../contracts/storage.js';
import { healthCheckKey } from '../../../disk/keys.js';

export interface StorageCheckParts {
  readonly storage: Storage;
  readonly options: { readonly syncWrites: boolean; readonly diskStallTimeoutMs: number };
  /** How long the current log write has been pending; 0 if there is none. */
  writingForMs(): number;
  /** The on-disk state is unknown after this failure. */
  onFailure(error: RaftError): void;
}

/** Writes, reads and removes a scratch record, synced like a log write. */
export function storageCheck(parts: StorageCheckParts): HealthProbe {
  const { storage, options, onFailure } = parts;
  let count = 0;
  return async ({ signal }) => {
    const stalledMs = parts.writingForMs();
    if (stalledMs >= options.diskStallTimeoutMs) return hangs(stalledMs);
    const value = Buffer.from(String(++count));
    try {
      await storage.set(healthCheckKey, value, { sync: options.syncWrites });
      if (signal.aborted) return null;
      const read = await storage.get(healthCheckKey);
      if (read === undefined || !value.equals(read)) return differs;
      await storage.delete(healthCheckKey);
    } catch (cause) {
      const error = RaftError.from(cause, 'RAFT_STORAGE_FAILED');
      if (!signal.aborted && error.code !== 'RAFT_STORAGE_UNAVAILABLE') onFailure(error);
      return { level: 'unhealthy', message: error.message, nextStep: 'check the disk and the log of this node' };
    }
    return options.syncWrites ? works : unsynced;
  };
}

const works: HealthFinding = { level: 'healthy', message: 'a record was written, read and removed' };

const unsynced: HealthFinding = {
  level: 'degraded',
  message: 'syncWrites is off: a power cut can lose acknowledged writes',
  nextStep: 'set syncWrites to true, unless losing data is acceptable',
};

const differs: HealthFinding = {
  level: 'unhealthy',
  message: 'the storage returned different data than was written',
  nextStep: 'replace the disk of this node, then run replaceNode() for it',
};

function hangs(ms: number): HealthFinding {
  const message = `a write has been pending for ${Math.round(ms)} ms`;
  return { level: 'unhealthy', message, nextStep: 'check for a stalled disk' };
}
