import type { BatchOp, Clock, PeerAddress, Random, Storage } from '@raft/base';
import { EntryBlock, EntryType } from '@raft/base';
import { birthOf } from '@raft/base/internal';
import { epochIndex, nextEpochTerm, wallTimeAbove } from '../consensus/rules/cluster-epoch.js';
import { drawName, type Identity, setIdentity } from '../disk/identity.js';
import {
  capabilitiesKey,
  divergedKey,
  formationKey,
  hardStateKey,
  inheritedEndKey,
  logEnd,
  logKey,
  logTailKey,
  peersEnd,
  peersStart,
  promiseKey,
  restoredIndexKey,
  unstartedKey,
} from '../disk/keys.js';
import { readRecord, setRecord } from '../disk/record.js';
import type { Unstarted } from '../disk/unstarted.js';
import { encodeConfiguration, votersOnly } from '../log/configuration.js';
import type { StoredCapabilities } from '../log/feature-level.js';
import { FeatureLevel } from '../log/feature-level.js';
import { makeOrigin } from '../log/origin.js';
import type { LogPosition } from '../log/terms.js';

interface Succession {
  readonly kind: Unstarted;
  /** A short hash that identifies the backup or the lost cluster that the new cluster is made from. */
  readonly source: string;
  readonly timeJumpMs: number;
}

/** The cluster that a restored or recovered one continues. */
export interface Predecessor {
  readonly kind: Unstarted;
  readonly source: string;
  readonly origin: string | undefined;
  /** The old cluster's highest known term and cluster time. */
  readonly term: number;
  readonly clusterTime: number;
}

/**
 * A new cluster's first term is derived from the wall clock, and can be about a second ahead of it if one restore
 * directly follows another. This is the longest wait for the clock to catch up. A larger gap means that the clock is
 * wrong, and is not waited for.
 */
const maxWaitMs = 3_000;

/**
 * The first term and cluster time of a restored or recovered cluster. Both exceed any value that the clusters it
 * descends from can have reached by now.
 */
export async function succeed(
  { kind, source, origin, ...before }: Predecessor,
  clock: Clock,
): Promise<Pick<NewCluster, 'term' | 'clusterTime' | 'birth' | 'succession'>> {
  const term = nextEpochTerm(before.term, clock.wallNow());
  const aheadMs = wallTimeAbove(term) - clock.wallNow();
  if (aheadMs > 0 && aheadMs <= maxWaitMs) await new Promise<void>((resolve) => clock.setTimer(resolve, aheadMs));
  const birth = birthOf(origin);
  const clusterTime = Math.max(before.clusterTime, clock.wallNow() - birth);
  return { term, clusterTime, birth, succession: { kind, source, timeJumpMs: clusterTime - before.clusterTime } };
}

export interface NewCluster {
  readonly clusterId: string;
  readonly member: PeerAddress;
  /** The end of the log that the new cluster continues. */
  readonly last: LogPosition;
  readonly term: number;
  readonly clusterTime: number;
  /** When the cluster, or the one that it descends from, was first bootstrapped, in Unix milliseconds. */
  readonly birth: number;
  /** What the new cluster is made from in a restore or recovery. Absent for an ordinary bootstrap. */
  readonly succession?: Succession;
  /** Leaves out the record that holds back the start of a restored cluster. */
  readonly startsAtOnce?: boolean;
  /** Former members, whose elections are ignored. */
  readonly removed: readonly string[];
  readonly random: Random;
}

/**
 * Turns the storage into a single-voter cluster, in one atomic write together with `ops`. The configuration is the next
 * log entry. The storage gets a new incarnation, so that former members cannot mistake it for the old one.
 */
export async function forceNewCluster(
  storage: Storage,
  cluster: NewCluster,
  ops: readonly BatchOp[],
): Promise<Identity> {
  const { clusterId, member, last, term, clusterTime, birth, succession, removed, random } = cluster;
  const incarnation = drawName(random, 4);
  const index = last.index + 1;
  const restoredIndex = epochIndex(term, index);
  const origin = makeOrigin(incarnation, birth, succession && { ...succession, restoredIndex });
  const configuration = { ...votersOnly([{ ...member, incarnation }], origin), removed };
  const entry = { type: EntryType.config, data: encodeConfiguration(configuration, succession?.timeJumpMs) };
  const block = EntryBlock.encode(index, term, { clusterTime, wallTime: 0 }, [entry]);
  const identity: Identity = {
    clusterId,
    nodeId: member.id,
    incarnation,
    formerly: [],
    life: null,
    admitted: false,
    previous: null,
  };
  // If the storage is recovered several times without a start in between, keep the log end from the first recovery.
  const before = (await readRecord<number>(storage, inheritedEndKey)) ?? Number.POSITIVE_INFINITY;
  await storage.batch(
    [
      ...ops,
      { type: 'deleteRange', start: logKey(index), end: logEnd },
      { type: 'deleteRange', start: peersStart, end: peersEnd },
      { type: 'delete', key: promiseKey },
      { type: 'delete', key: formationKey },
      { type: 'delete', key: divergedKey },
      { type: 'set', key: logKey(index), value: block.bytes },
      setRecord(logTailKey, { index, term }),
      setRecord(hardStateKey, { term, vote: null }),
      setIdentity(identity),
      ...(succession === undefined ? [] : [await timeJumpLevel(storage)]),
      ...(succession === undefined || cluster.startsAtOnce ? [] : [setRecord(unstartedKey, succession.kind)]),
      ...(succession?.kind === 'restored' ? [setRecord(restoredIndexKey, restoredIndex)] : []),
      setRecord(inheritedEndKey, Math.min(before, last.index)),
    ],
    { sync: true },
  );
  return identity;
}

async function timeJumpLevel(storage: Storage): Promise<BatchOp> {
  const before = (await readRecord<StoredCapabilities>(storage, capabilitiesKey))?.levelInUse ?? FeatureLevel.initial;
  const capabilities: StoredCapabilities = { levelInUse: Math.max(before, FeatureLevel.timeJump), members: [] };
  return setRecord(capabilitiesKey, capabilities);
}
