/**
 * Reads from a cluster UUID when the cluster, or the one that it descends from, was first bootstrapped. Returns Unix
 * milliseconds, or 0 if unknown.
 */
export function birthOf(origin: string | undefined): number {
  return Number(/@(\d+)$/.exec(origin ?? '')?.[1] ?? 0);
}
