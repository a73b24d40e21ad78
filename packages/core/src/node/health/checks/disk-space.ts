import type { Storage } from '../../../contracts/storage.js';
import { reserveOf } from '../../disk-reserve.js';
import type { HealthProbe } from '../types.js';

const GiB = 1024 ** 3;
const nextStep = 'free disk space, or lower snapshotMinBytes and trailingBytes';

/** Less than a tenth free is `degraded`; less than a fiftieth, 64 MiB or the reserve is `unhealthy`. */
export function diskSpaceCheck(storage: Storage, options: { readonly diskReserveBytes: number }): HealthProbe {
  return async () => {
    if (storage.diskSpace === undefined) return null;
    const { freeBytes, totalBytes } = await storage.diskSpace();
    const share = totalBytes === 0 ? 0 : freeBytes / totalBytes;
    const message = `${(freeBytes / GiB).toFixed(1)} GiB are free, ${Math.floor(share * 100)} % of the disk`;
    if (share < 0.02 || freeBytes < Math.max(GiB / 16, reserveOf({ freeBytes, totalBytes }, options.diskReserveBytes)))
      return { level: 'unhealthy', message, nextStep };
    return share < 0.1 ? { level: 'degraded', message, nextStep } : { level: 'healthy', message };
  };
}
