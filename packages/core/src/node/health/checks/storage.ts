import type { HealthFinding, HealthProbe } from '../../../api/health.js';
import { RaftError } from '../../../contracts/errors.js';
import { healthCheckKey } from '../../../disk/keys.js';
import { backupAdvice } from '../../../util/advice.js';
import type { NodeContext } from '../../context/context.js';

/** Writes, reads and removes a scratch record, synced like a log write. */
export function storageCheck({ storage, options, clock, replica, onFailure }: NodeContext): HealthProbe {
  let count = 0;
  return async ({ signal }) => {
    const stalledMs = clock.now() - replica.writes.writingSince;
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
      // `RAFT_STORAGE_UNAVAILABLE` means that nothing was written. Any other error leaves the disk in an unknown state,
      // and stops the node.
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
  nextStep: `first ${backupAdvice('a member, if possible another one,')}, then replace the disk of this node, and run replaceNode() for it`,
};

function hangs(ms: number): HealthFinding {
  const message = `a write has been pending for ${Math.round(ms)} ms`;
  return { level: 'unhealthy', message, nextStep: 'check for a stalled disk' };
}
