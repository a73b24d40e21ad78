import { createHash } from 'node:crypto';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { crc32 } from 'node:zlib';
import { bytesOfText } from '@raft/kv/etcd';
import { idOf, numberOfId } from '../backend.js';
import { GrpcError, Status } from '../grpc/status.js';
import { etcdError, unimplemented } from '../protocol/errors.js';
import { numberOf } from '../protocol/messages.js';
import { plainRange } from '../protocol/requests.js';
import { pairBytes } from '../protocol/responses.js';
import { version } from '../protocol/version.js';
import { type CallInfo, type Context, type Methods, streamed, unary } from './method.js';

const AlarmAction = { get: 0, deactivate: 2 } as const;
const AlarmType = { none: 0, noSpace: 1 } as const;
/** Hashing this much takes about a millisecond. */
const bytesPerTurn = 256 * 1024;
/** etcd's clients expect a snapshot to fill sectors of this size, and then to end with its SHA-256. */
const sectorBytes = 512;
/** Well below the 4 MiB that clients accept in one message. */
const blobBytes = 256 * 1024;
const plainSnapshot =
  'the storage of this member is encrypted, and a snapshot would not be: use `raft backup` with --backup-key or --plain (CHANGELOG.md, 0.15.0, step 13)';

export function maintenanceMethods(context: Context): Methods {
  const { backend, messages } = context;
  const { node } = backend;
  const encodeBlob = messages.encoder('SnapshotResponse');

  /** Of the keys as they were at a revision. Unlike etcd's it covers no history, of which members keep different amounts. */
  const hash = async (revision: number, { account, caller }: CallInfo): Promise<object> => {
    const outcome = await caller.read({ ...plainRange({ key: '\0', end: '\0' }), revision }, 'local', account);
    const pairs = outcome.op === 'txn' ? [] : outcome.pairs;
    let sum = 0;
    let bytes = 0;
    account.hold(pairs.length * pairBytes);
    for (const { key, text, created, modified, writes, lease } of pairs) {
      const value = bytesOfText(text);
      sum = crc32(`${key.length} ${value.length} ${created} ${modified} ${writes} ${lease} ${key}`, sum);
      if (value.length > 0) sum = crc32(value, sum);
      bytes += key.length + value.length + pairBytes;
      if (bytes > bytesPerTurn) bytes = await nextTurn(0);
    }
    account.release(pairs.length * pairBytes);
    return { header: backend.header(outcome.revision), hash: sum };
  };

  return {
    'Maintenance/Status': unary(context, ['monitor', 'Empty', 'StatusResponse'], async (_, { caller }) => {
      const { revision, index, bytes, isFull } = await backend.status('local');
      const { leader, term, commitIndex } = node.clusterInfo();
      // Tools divide by it. A caller that may read only some keys does not learn the size of the others.
      const dbSize = caller.isUnconfined ? Math.max(1, bytes) : 1;
      return {
        header: backend.header(revision),
        version,
        dbSize,
        dbSizeInUse: dbSize,
        leader: leader === null ? 0 : idOf(leader),
        raftIndex: commitIndex,
        raftTerm: term,
        raftAppliedIndex: index,
        errors: [
          ...(leader === null ? [etcdError('noLeader').message] : []),
          ...(isFull ? [`memberID:${numberOfId(node.nodeId)} alarm:NOSPACE `] : []),
        ],
        isLearner: backend.isLearner,
      };
    }),
    // The only alarm is the quota's, since a corrupt member stops.
    'Maintenance/Alarm': unary(context, ['read', 'AlarmRequest', 'AlarmResponse'], async ({ action, alarm }, call) => {
      const clears = action === AlarmAction.deactivate;
      if (action !== AlarmAction.get && !clears) throw unimplemented('Raising an alarm');
      if (clears) await call.caller.checkAdmin();
      const { revision, isFull } = await backend.status(clears ? 'linearizable' : 'local');
      const isMeant = isFull && (alarm === AlarmType.noSpace || (alarm === AlarmType.none && !clears));
      if (isMeant && clears) await call.caller.write({ op: 'disarm' });
      const alarms = isMeant ? [{ memberID: idOf(node.nodeId), alarm: AlarmType.noSpace }] : [];
      return { header: backend.header(revision), alarms };
    }),
    // The map is in memory, and snapshots compact the log.
    'Maintenance/Defragment': unary(context, ['admin', 'Empty', 'Empty'], async () => ({})),
    'Maintenance/Hash': unary(context, ['admin', 'Empty', 'HashResponse'], (_, call) => hash(0, call)),
    'Maintenance/HashKV': unary(context, ['admin', 'HashKVRequest', 'HashResponse'], async ({ revision }, call) => ({
      ...(await hash(numberOf(revision), call)),
      compact_revision: (await backend.status('local')).compacted || -1,
    })),
    'Maintenance/MoveLeader': unary(
      context,
      ['admin', 'MoveLeaderRequest', 'Empty'],
      async ({ targetID }, { caller }) => {
        const target = node.clusterInfo().nodes.find(({ id }) => String(numberOfId(id)) === String(targetID));
        if (target?.suffrage !== 'voter') throw etcdError('badTransferee');
        if (target.id !== node.leader) await node.transferLeadership(target.id);
        caller.audit();
        return {};
      },
    ),
    'Maintenance/Snapshot': {
      ...streamed(context, ['admin', 'Empty'], async (_, call, caller) => {
        if (node.isEncrypted) throw new GrpcError(Status.failedPrecondition, plainSnapshot);
        caller.audit();
        const sha256 = createHash('sha256');
        let size = 0;
        const send = (blob: Uint8Array): void => {
          sha256.update(blob);
          size += blob.length;
          call.send({ parts: [encodeBlob({ blob })], heldBytes: blob.length });
        };
        for await (const chunk of node.backup()) {
          for (let at = 0; at < chunk.length; at += blobBytes) {
            send(chunk.subarray(at, at + blobBytes));
            await call.drained();
            if (!call.isOpen) return;
          }
        }
        if (size % sectorBytes > 0) send(Buffer.alloc(sectorBytes - (size % sectorBytes)));
        call.send({ parts: [encodeBlob({ blob: sha256.digest() })] });
      }),
      // While it is open, the node keeps that snapshot's file.
      mustProgress: true,
    },
  };
}
