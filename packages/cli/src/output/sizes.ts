import { sizeText } from '@raft/base/internal';

/** Such as `1.5 MiB, 2 % of its quota of 64 MiB`. */
export function quotaText(bytes: number, quotaBytes: number): string {
  return `${sizeText(bytes)}, ${Math.floor((100 * bytes) / quotaBytes)} % of its quota of ${sizeText(quotaBytes)}`;
}
