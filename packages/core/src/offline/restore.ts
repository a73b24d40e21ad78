import { type Clock, RaftError, type Random, type Storage, systemClock, systemRandom } from '@raft/base';
import { logStartKey, type SnapshotKey, snapshotDataEnd, snapshotDataStart, snapshotKey } from '../disk/keys.js';
import { setRecord } from '../disk/record.js';
import { checkStateVersion, readThrough } from '../disk/snapshot-format.js';
import { SnapshotStore } from '../disk/snapshot-store.js';
import { memberOf } from '../log/configuration.js';
import { checkMember } from '../log/member-checks.js';
import { sourceId } from '../log/origin.js';
import { type BackupHeader, type OpenBackup, withBackup } from './backup-format.js';
import { forceNewCluster, succeed } from './force-new-cluster.js';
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
  return withBackup(backup, async ({ header, snapshot }) => {
    await readThrough(snapshot);
    const { index, term, size: bytes, created, configuration } = header.snapshot;
    const members = configuration.members.map(({ id }) => id);
    return {
      id: backupId(header),
      clusterId: header.clusterId,
      nodeId: header.nodeId,
      index,
      term,
      bytes,
      created,
      members,
    };
  });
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

async function restoreInto(
  storage: Storage,
  { header, snapshot }: OpenBackup,
  options: RestoreOptions,
): Promise<RestoreResult> {
  const { random = systemRandom, clock = systemClock, dryRun = false } = options;
  const { nodeId, clusterId, address, port } = settle(header, options);
  const member = { id: nodeId, address, port };
  checkMember(member);
  const { index, term, clusterTime, size, configuration } = header.snapshot;
  const result = { nodeId, clusterId, index, bytes: size };
  if (dryRun) {
    await readThrough(snapshot);
    return result;
  }
  const key: SnapshotKey = { origin: 'received', index, term };
  await write(storage, key, snapshot);
  const next = await succeed(
    { kind: 'restored', source: backupId(header), origin: configuration.origin, term, clusterTime },
    clock,
  );
  const removed = configuration.members.map(({ id }) => id).filter((id) => id !== nodeId);
  // This write commits the restore: an interruption before it leaves a storage that counts as empty.
  await forceNewCluster(
    storage,
    { clusterId, member, last: { index, term }, ...next, removed, random, startsAtOnce: options.alone === true },
    [setRecord(logStartKey, { index, term }), setRecord(snapshotKey, { key, metadata: header.snapshot })],
  );
  return result;
}

/**
 * The id of a backup. It depends only on the cluster and the log position, so backups of the same state get the same id
 * on every member.
 */
function backupId({ clusterId, snapshot }: BackupHeader): string {
  return sourceId(clusterId, snapshot.configuration.origin, snapshot.index, snapshot.term);
}

function settle(
  header: BackupHeader,
  options: RestoreOptions,
): Required<Pick<RestoreOptions, 'nodeId' | 'clusterId' | 'address' | 'port'>> {
  const { nodeId = header.nodeId, clusterId = header.clusterId } = options;
  const known = memberOf(header.snapshot.configuration, nodeId);
  const address = options.address ?? known?.address;
  const port = options.port ?? known?.port;
  if (address !== undefined && port !== undefined) return { nodeId, clusterId, address, port };
  const message = `the backup has no address for node '${nodeId}': give its address and port`;
  throw new RaftError('RAFT_INVALID_CONFIG', message);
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
