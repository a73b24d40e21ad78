import type { HealthProbe } from '../../../api/health.js';
import type { NodeContext } from '../../context/context.js';
import { reserveOf } from '../../limits/disk-reserve.js';

const MiB = 1024 ** 2;
const GiB = 1024 ** 3;
const nextStep = 'free disk space, or lower snapshotMinBytes and trailingBytes';

/**
 * Reports `degraded` if less than 10 % of the disk is free. Reports `unhealthy` below 2 %, or below the reserve. For
 * this check the reserve is at least 64 MiB, but at most a quarter of the disk.
 */
export function diskSpaceCheck({ storage, options }: NodeContext): HealthProbe {
  return async () => {
    if (storage.diskSpace === undefined) return null;
    const { freeBytes, totalBytes } = await storage.diskSpace();
    const share = totalBytes === 0 ? 0 : freeBytes / totalBytes;
    const free = freeBytes < GiB ? `${(freeBytes / MiB).toFixed(1)} MiB` : `${(freeBytes / GiB).toFixed(1)} GiB`;
    const message = `${free} are free, ${Math.floor(share * 100)} % of the disk`;
    if (share < 0.02 || freeBytes < reserveOf({ freeBytes, totalBytes }, Math.max(64 * MiB, options.diskReserveBytes)))
      return { level: 'unhealthy', message, nextStep };
    return share < 0.1 ? { level: 'degraded', message, nextStep } : { level: 'healthy', message };
  };
}
