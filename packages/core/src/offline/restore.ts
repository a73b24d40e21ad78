import {
  type Clock,
  type PeerAddress,
  RaftError,
  type Random,
  type Storage,
  systemClock,
  systemRandom,
} from '@raft/base';
import {
  historyEndKey,
  logStartKey,
  type SnapshotKey,
  snapshotDataEnd,
  snapshotDataStart,
  snapshotKey,
} from '../disk/keys.js';
import { setRecord } from '../disk/record.js';
import { checkStateVersion, readThrough } from '../disk/snapshot-format.js';
import { SnapshotStore } from '../disk/snapshot-store.js';
import { memberOf } from '../log/configuration.js';
import { checkMember } from '../log/member-checks.js';
import { sourceId } from '../log/origin.js';
import { corrupt, type OpenBackup, withBackup } from './backup-format.js';
import { forceNewCluster, succeed } from './force-new-cluster.js';
import { type Past, readPast } from './history-format.js';
import { requireNoState, withStorage } from './open.js';

export interface RestoreOptions {
  /** The node that will run on the storage. Default: the one that made the backup. */
  readonly nodeId?: string;
  /** Default: the backup's cluster id. */
  readonly clusterId?: string;
  /** The address of the node's transport. Default: the address of the member with this id in the backup. */
  readonly address?: string;
  readonly port?: number;
  /**
   * The node starts the new cluster at once, without asking whether other members were restored too, or still run. Give
   * it for one member at most. Default false.
   */
  readonly alone?: boolean;
  /** @internal Needed for a history: the first entry that is left out. */
  readonly before?: number | undefined;
  /** Checks the backup and the storage, and writes nothing. Default false. */
  readonly dryRun?: boolean;
  /** Default: the system's clocks. */
  readonly clock?: Clock;
  /** Default: `Math.random`. */
  readonly random?: Random;
}

export interface RestoreResult {
  readonly nodeId: string;
  readonly clusterId: string;
  /** The last entry whose effects the backup contains. */
  readonly index: number;
  readonly bytes: number;
}

/** What a backup holds. */
export interface BackupInfo {
  /** Identifies the backup, and is the same for equal backups. Nodes restored from the backup report it. */
  readonly id: string;
  readonly clusterId: string;
  /** The node that made the backup. */
  readonly nodeId: string;
  /** The last entry whose effects the backup contains, and its term. */
  readonly index: number;
  readonly term: number;
  readonly bytes: number;
  /** Wall-clock milliseconds at which its state was captured. */
  readonly created: number;
  readonly members: readonly string[];
}

/** See `RaftNode.verifyBackup`. */
export function verifyBackup(backup: AsyncIterable<Uint8Array>): Promise<BackupInfo> {
  return withBackup(backup, describeBackup);
}

/** Verifies a backup, or a history up to the entry `end` if it reaches that far. */
export async function describeBackup(open: OpenBackup, end?: number): Promise<BackupInfo> {
  const { clusterId, nodeId, snapshot } = open.header;
  await readThrough(open.snapshot);
  const past = await readPast(open, end);
  const { index, term, created, configuration } = past;
  const members = configuration.members.map(({ id }) => id);
  return { id: backupId(clusterId, past), clusterId, nodeId, index, term, bytes: snapshot.size, created, members };
}

/** See `RaftNode.restore`. */
export function restore(
  backup: AsyncIterable<Uint8Array>,
  storage: Storage,
  options: RestoreOptions = {},
): Promise<RestoreResult> {
  return withBackup(backup, (open) =>
    withStorage(storage, async (opened) => {
      await requireNoState(storage, opened);
      return restoreInto(storage, open, options);
    }),
  );
}

async function restoreInto(storage: Storage, open: OpenBackup, options: RestoreOptions): Promise<RestoreResult> {
  const { header, snapshot, rest } = open;
  const { random = systemRandom, clock = systemClock, dryRun = false, before } = options;
  const { nodeId = header.nodeId, clusterId = header.clusterId } = options;
  if (rest !== null && before === undefined) {
    throw new RaftError('RAFT_INVALID_CONFIG', 'this is a history: restore it with raft restore --before');
  }
  // A wrong option is reported before a large backup is copied.
  if (rest === null) memberFor(nodeId, header.snapshot, options);
  const start = { index: header.snapshot.index, term: header.snapshot.term };
  const key: SnapshotKey = { origin: 'received', ...start };
  await (dryRun ? readThrough(snapshot) : write(storage, key, snapshot));
  const past = await readPast(open, before === undefined ? undefined : before - 1);
  const { index, term, clusterTime, configuration } = past;
  if (before !== undefined && index !== before - 1) throw corrupt(`it lacks the state before entry ${before}`);
  const member = memberFor(nodeId, past, options);
  const result = { nodeId, clusterId, index, bytes: header.snapshot.size };
  if (dryRun) return result;
  const next = await succeed(
    { kind: 'restored', source: backupId(header.clusterId, past), origin: configuration.origin, term, clusterTime },
    clock,
  );
  const removed = configuration.members.map(({ id }) => id).filter((id) => id !== nodeId);
  // This write commits the restore: an interruption before it leaves a storage that counts as empty.
  await forceNewCluster(
    storage,
    { clusterId, member, last: { index, term }, ...next, removed, random, startsAtOnce: options.alone === true },
    [
      setRecord(logStartKey, start),
      setRecord(snapshotKey, { key, metadata: header.snapshot }),
      ...(before === undefined ? [] : [...past.ops, setRecord(historyEndKey, index)]),
    ],
  );
  return result;
}

/**
 * The id of a backup. It depends only on the cluster and the log position, so backups of the same state get the same id
 * on every member.
 */
function backupId(clusterId: string, { configuration, index, term }: Past): string {
  return sourceId(clusterId, configuration.origin, index, term);
}

function memberFor(id: string, { configuration }: Pick<Past, 'configuration'>, options: RestoreOptions): PeerAddress {
  const known = memberOf(configuration, id);
  const address = options.address ?? known?.address;
  const port = options.port ?? known?.port;
  if (address === undefined || port === undefined) {
    throw new RaftError('RAFT_INVALID_CONFIG', `the backup has no address for node '${id}': give its address and port`);
  }
  checkMember({ id, address, port });
  return { id, address, port };
}

async function write(storage: Storage, key: SnapshotKey, snapshot: AsyncIterable<Uint8Array>): Promise<void> {
  await storage.batch([{ type: 'deleteRange', start: snapshotDataStart, end: snapshotDataEnd }]);
  const store = new SnapshotStore(storage);
  let offset = 0;
  for await (const chunk of snapshot) {
    if (offset === 0) checkStateVersion(chunk);
    await store.putChunk(key, offset, chunk);
    offset += chunk.length;
  }
}
