import type { HealthProbe } from '@raft/base';
import { isMethod, sizeText } from '@raft/base/internal';
import type { NodeContext } from '../../context/context.js';
import { reserveOf } from '../../limits/disk-reserve.js';
import type { Snapshots } from '../../snapshots/snapshots.js';

export interface DiskSpaceCheckParts extends NodeContext {
  readonly snapshots?: Pick<Snapshots, 'latest' | 'room'>;
}

const MiB = 1024 ** 2;
const nextStep = 'free disk space, or lower snapshotMinBytes and trailingBytes';

/**
 * Reports `degraded` if less than 10 % of the disk is free, or if no copy of a checkpointed state fits.
 * Reports `unhealthy` below 2 %, or below the reserve. For
 * this check the reserve is at least 64 MiB, but at most a quarter of the disk.
 */
export function diskSpaceCheck({ storage, options, snapshots }: DiskSpaceCheckParts): HealthProbe {
  return async () => {
    if (!isMethod(storage.diskSpace)) return null;
    const { freeBytes, totalBytes } = await storage.diskSpace();
    const share = totalBytes === 0 ? 0 : freeBytes / totalBytes;
    const message = `${sizeText(freeBytes)} are free, ${Math.floor(share * 100)} % of the disk`;
    if (
      share < 0.02 ||
      freeBytes < reserveOf({ freeBytes, totalBytes }, Math.max(64 * MiB, options.diskReserveBytes))
    ) {
      return { level: 'unhealthy', message, nextStep };
    }
    const stateBytes = snapshots?.latest?.stateBytes;
    if (stateBytes !== undefined && snapshots?.room !== undefined && stateBytes > (await snapshots.room.estimate(0))) {
      const problem = `no copy of the state (${sizeText(stateBytes)}) fits, and backups and new members need one`;
      return { level: 'degraded', message: `${message}: ${problem}`, nextStep: 'free disk space' };
    }
    return share < 0.1 ? { level: 'degraded', message, nextStep } : { level: 'healthy', message };
  };
}
