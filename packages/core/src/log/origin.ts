import { createHash } from 'node:crypto';
import type { SnapshotMetadata } from '@raft/base';

/*
 * The cluster UUID, `Configuration.origin`: `<random>[+<restored index>][~<source>][@<birth>]`. The first release wrote the random part only,
 * and compares it as a whole.
 *
 * - restored index: for a restored or recovered cluster, the log index that it jumps to. Older releases wrote none.
 * - source: for a restored or recovered cluster, what it was made from.
 * - birth: the wall-clock time at which its first ancestor was bootstrapped. Cluster time never exceeds the time since.
 */

export function makeOrigin(
  random: string,
  birth: number,
  succession?: { readonly source: string; readonly restoredIndex: number },
): string {
  const inherited = succession === undefined ? '' : `+${succession.restoredIndex}~${succession.source}`;
  return `${random}${inherited}@${Math.floor(birth)}`;
}

/**
 * Reads from a cluster UUID the log index at which a restored or recovered cluster began. Returns 0 for any other
 * cluster.
 */
export function restoredIndexOf(origin: string | undefined): number {
  return Number(/\+(\d+)~/.exec(origin ?? '')?.[1] ?? 0);
}

/** The cluster's restored index, if it is at most `index`; otherwise 0. */
export function restoredIndexAt({ index, configuration }: Pick<SnapshotMetadata, 'index' | 'configuration'>): number {
  const restoredIndex = restoredIndexOf(configuration.origin);
  return restoredIndex <= index ? restoredIndex : 0;
}

export function sourceOf(origin: string | undefined): string | null {
  return /~(\w+)@/.exec(origin ?? '')?.[1] ?? null;
}

/** A short name for the backup or cluster that these facts identify. */
export function sourceId(...facts: readonly unknown[]): string {
  return createHash('sha256').update(JSON.stringify(facts)).digest('hex').slice(0, 16);
}
