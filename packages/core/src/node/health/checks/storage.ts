import { type Clock, type HealthFinding, type HealthProbe, RaftError } from '@raft/base';
import type { LostTime } from '@raft/base/internal';
import { healthCheckKey } from '../../../disk/keys.js';
import { backupAdvice } from '../../../util/advice.js';
import type { RecentValues } from '../../../util/recent-values.js';
import type { NodeContext } from '../../context/context.js';

/** The limit of the alert `RaftSlowSync`. */
const slowSyncMs = 100;
const stepMs = 10;

/**
 * Writes, reads and removes a scratch record, synced like a log write. The disk is slow if that write and most of the
 * last ones are, or if log writes have lost much of the recent time in stalls.
 */
export function storageCheck(context: NodeContext, recentSyncs: RecentValues, stalls: LostTime): HealthProbe {
  const { storage, options, clock, replica, onFailure } = context;
  let count = 0;
  return async ({ signal }) => {
    const stalledMs = clock.now() - replica.writes.writingSince;
    if (stalledMs >= options.diskStallTimeoutMs) return hangs(stalledMs);
    const value = Buffer.from(String(++count));
    let writeMs: number;
    try {
      writeMs = await timeOnDisk(clock, signal, () => storage.set(healthCheckKey, value, { sync: options.syncWrites }));
      if (signal.aborted) return null;
      const read = await storage.get(healthCheckKey);
      if (read === undefined || !value.equals(read)) return differs;
      await storage.delete(healthCheckKey);
    } catch (cause) {
      const error = RaftError.from(cause, 'RAFT_STORAGE_FAILED');
      // `RAFT_STORAGE_UNAVAILABLE` means that nothing was written. Any other error leaves the disk in an unknown state,
      // and stops the node.
      if (!signal.aborted && error.code !== 'RAFT_STORAGE_UNAVAILABLE') onFailure(error);
      return {
        level: 'unhealthy',
        message: error.message,
        nextStep: "check the log of this node, and the store's disk or server",
      };
    }
    if (!options.syncWrites) return unsynced;
    recentSyncs.add(writeMs);
    if (Math.min(writeMs, recentSyncs.median) >= slowSyncMs) return slow(recentSyncs.median);
    const lost = stalls.describe(clock.now());
    return lost === null ? works : stalling(lost);
  };
}

/**
 * How long a write takes, without the time for which other code blocks the event loop meanwhile. A slow command or a
 * lack of CPU time would otherwise be blamed on the disk.
 */
async function timeOnDisk(clock: Clock, signal: AbortSignal, write: () => Promise<void>): Promise<number> {
  const startedAt = clock.now();
  const written = write();
  let ms = clock.now() - startedAt;
  const step = (): void => {
    ms += stepMs;
    if (!signal.aborted) timer = clock.setTimer(step, stepMs);
  };
  let timer = clock.setTimer(step, stepMs);
  try {
    await written;
    return ms;
  } finally {
    timer.cancel();
  }
}

function slow(ms: number): HealthFinding {
  const nextStep = "move other load off the store's disk or server, or give it a faster one";
  return { level: 'degraded', message: `a synced write takes ${Math.round(ms)} ms`, nextStep };
}

function stalling(lost: string): HealthFinding {
  const nextStep =
    "check whether the store's disk or server is throttled or shared; move other load off it, or use a faster one";
  return { level: 'degraded', message: `synced writes stalled ${lost}`, nextStep };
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
