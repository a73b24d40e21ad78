import { memberOf } from '../consensus/configuration.js';
import { laterGeneration } from '../consensus/generation.js';
import type { Random } from '../contracts/clock.js';
import type { Storage } from '../contracts/storage.js';
import { logStartKey, type SnapshotKey, snapshotDataEnd, snapshotDataStart, snapshotKey } from '../disk/keys.js';
import { setRecord } from '../disk/record.js';
import { SnapshotStore } from '../disk/snapshot-store.js';
import { RaftError } from '../errors.js';
import { systemRandom } from '../node/system-clock.js';
import { checkStateVersion } from '../sessions/state-stream.js';
import { type BackupHeader, withBackup } from './backup-format.js';
import { found } from './found.js';
import { refuseState, withStorage } from './open.js';

export interface RestoreOptions {
  /** The node that will run on the storage. Default: the one that made the backup. */
  readonly nodeId?: string;
  /** Default: that of the backup. */
  readonly clusterId?: string;
  /** Where the node's transport will be reached. Default: where the backup's cluster reached a member of its name. */
  readonly address?: string;
  readonly port?: number;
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

/** See `RaftNode.restore`. */
export function restore(
  backup: AsyncIterable<Uint8Array>,
  storage: Storage,
  options: RestoreOptions = {},
): Promise<RestoreResult> {
  const { random = systemRandom } = options;
  return withBackup(backup, ({ header, snapshot }) =>
    withStorage(storage, async (opened) => {
      await refuseState(storage, opened);
      const { nodeId, clusterId, address, port } = settle(header, options);
      const { index, term, clusterTime, size, configuration } = header.snapshot;
      const key: SnapshotKey = { origin: 'received', index, term };
      await write(storage, key, snapshot);
      // Nothing of it counts before this: a restore that was interrupted left an empty storage behind.
      await found(
        storage,
        {
          clusterId,
          member: { id: nodeId, address, port },
          last: { index, term },
          term: laterGeneration(term, random),
          clusterTime,
          removed: configuration.members.map(({ id }) => id).filter((id) => id !== nodeId),
          random,
        },
        [setRecord(logStartKey, { index, term }), setRecord(snapshotKey, { key, metadata: header.snapshot })],
      );
      return { nodeId, clusterId, index, bytes: size };
    }),
  );
}

function settle(header: BackupHeader, options: RestoreOptions): Required<Omit<RestoreOptions, 'random'>> {
  const { nodeId = header.nodeId, clusterId = header.clusterId } = options;
  const known = memberOf(header.snapshot.configuration, nodeId);
  const address = options.address ?? known?.address;
  const port = options.port ?? known?.port;
  if (address !== undefined && port !== undefined) return { nodeId, clusterId, address, port };
  const message = `the backup does not say where node '${nodeId}' is reached: give its address and port`;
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
