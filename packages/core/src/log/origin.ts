import { createHash } from 'node:crypto';

/*
 * The cluster UUID, `Configuration.origin`: `<random>[~<source>][@<birth>]`. The first release wrote the random part only,
 * and compares it as a whole.
 *
 * - source: for a restored or recovered cluster, what it was made from.
 * - birth: the wall-clock time at which its first ancestor was bootstrapped. Cluster time never exceeds the time since.
 */

export function makeOrigin(random: string, birth: number, source?: string): string {
  return `${random}${source === undefined ? '' : `~${source}`}@${Math.floor(birth)}`;
}

/** The birth time in a cluster UUID; 0 if unknown. */
export function birthOf(origin: string | undefined): number {
  return Number(/@(\d+)$/.exec(origin ?? '')?.[1] ?? 0);
}

export function sourceOf(origin: string | undefined): string | null {
  return /~(\w+)@/.exec(origin ?? '')?.[1] ?? null;
}

/** A short name for the backup or cluster that these facts identify. */
export function sourceId(...facts: readonly unknown[]): string {
  return createHash('sha256').update(JSON.stringify(facts)).digest('hex').slice(0, 16);
}
