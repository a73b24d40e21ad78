/** What the cluster of each node or connection is known to support. */
import type { CallOptions, Clock, ReadOptions } from '@raft/core';
import { type Holdings, within } from '@raft/core/internal';
import { since } from '../versions.js';

/** The version of the map from which a client may use each feature. */
const versionOf = {
  assignedJobs: since.queues,
  rateCommand: since.rateLimits,
  stalls: since.jobControls,
  workerPresence: since.claimDetails,
  finalFailures: since.jobControls,
  jobProgress: since.jobControls,
  jobTraces: since.jobControls,
  leasedTxn: since.leasedTransactions,
  boundedCounts: since.boundedCounts,
  sharedPushes: since.independentPushes,
  passingSuspects: since.suspects,
  lastAttempt: since.lastAttempt,
  earlyStops: since.suspects,
  // For this feature, a client only has to report whether a stop followed a crash. The map accepts that report from
  // `since.crashReports` on, one version before `since.freeStops` set the limit on free stops.
  freeStops: since.crashReports,
};
type Feature = keyof typeof versionOf;

export interface Connection {
  readonly clock: Clock;
  readonly holdings: Holdings;
  readonly commands: { version(options?: ReadOptions): Promise<number> };
}

type Pending = Promise<unknown> | undefined;
type Known = { version: number; request?: Pending; poll?: Pending; polledAt?: number };

const pollEveryMs = 10_000;
/**
 * The known version of each cluster. The key is `Holdings`, because all clients, namespaces and wrappers of one
 * connection share that object.
 */
const clusters = new WeakMap<Holdings, Known>();
const knownOf = ({ holdings }: Connection): Known =>
  clusters.get(holdings) ?? clusters.set(holdings, { version: 0 }).get(holdings)!;

/**
 * Whether the cluster is known to support a feature or an application version. This uses only the cached version, so it
 * returns false until a response has reported a version that is high enough.
 */
export const supports = (kv: Connection, needed: Feature | number): boolean =>
  knownOf(kv).version >= (typeof needed === 'number' ? needed : versionOf[needed]);

export function noteVersion(kv: Connection, version: number): void {
  if (version > knownOf(kv).version) knownOf(kv).version = version;
}

/**
 * Reads the cluster's application version, and updates the cached version. A restore can lower the version, but a stale
 * response can look the same. So the cached version is lowered only by a linearizable read, and only if it has not
 * changed during that read.
 */
export async function readVersion(kv: Connection, options: ReadOptions = {}): Promise<number> {
  const before = knownOf(kv).version;
  const version = await kv.commands.version(options);
  if (options.consistency === undefined && knownOf(kv).version === before) knownOf(kv).version = version;
  else noteVersion(kv, version);
  return version;
}

/**
 * Whether the cluster supports the feature. Reads the version unless support is already known. Concurrent callers share
 * one request, which keeps their commands in order.
 */
export function askSupport(kv: Connection, feature: Feature, { signal }: CallOptions): boolean | Promise<boolean> {
  const known = knownOf(kv);
  if (known.request === undefined && supports(kv, feature)) return true;
  known.request ??= readVersion(kv, { consistency: 'local' }).finally(() => (known.request = undefined));
  return within(known.request, kv.clock, signal && { signal }).then(() => supports(kv, feature));
}

/** Polls the version occasionally, for optional features. Returns the pending request, which never rejects. */
export function pollFeatures(kv: Connection): Pending {
  const known = knownOf(kv);
  if (known.polledAt !== undefined && kv.clock.now() - known.polledAt < pollEveryMs) return known.poll;
  const end = (): undefined => (known.poll = undefined);
  known.polledAt = kv.clock.now();
  known.poll = readVersion(kv, { timeoutMs: 1_000 }).then(end, end);
  return known.poll;
}
