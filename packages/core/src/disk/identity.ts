import { type BatchOp, RaftError, type Random, type Storage } from '@raft/base';
import { bootId } from '../consensus/state/peer-identity.js';
import { identityKey } from './keys.js';
import { recordFormat } from './readable.js';
import { setRecord } from './record.js';

/** One run of a node's process. Starts that were never admitted reuse the same boot. */
export interface Boot {
  /** The boot id, sent in handshakes. Unique across all boots of all nodes. */
  readonly name: string;
  /** The boot epoch. Raised at each boot and periodically, so an older copy of the data has a lower one. */
  readonly boot: number;
}

/** The node that this storage belongs to. */
export interface Identity {
  readonly clusterId: string;
  readonly nodeId: string;
  /** Random; distinguishes this storage from any other with the same node id. */
  readonly incarnation: string;
  /** Earlier incarnations of this storage, abandoned because they lost their hard state. */
  readonly formerly: readonly string[];
  readonly life: Boot | null;
  /**
   * Whether the other members have allowed this run of the process to take part. If so, it may have voted or
   * acknowledged entries, and the next start must use a new boot id.
   */
  readonly admitted: boolean;
  readonly previous: Boot | null;
}

/** Rejects the data of another node or cluster. */
export function checkIdentity(stored: Identity, expected: Pick<Identity, 'clusterId' | 'nodeId'>): void {
  if (stored.clusterId !== expected.clusterId) {
    const what = `the data belong to cluster '${stored.clusterId}', not '${expected.clusterId}'`;
    throw new RaftError('RAFT_CLUSTER_MISMATCH', `${what}. Point the node at its own data, or correct clusterId`);
  }
  if (stored.nodeId !== expected.nodeId) {
    const what = `the data belong to node '${stored.nodeId}', not '${expected.nodeId}'`;
    throw new RaftError('RAFT_IDENTITY_CONFLICT', `${what}. Point the node at its own data, or correct nodeId`);
  }
}

/**
 * The identity for this start. It has a new boot, unless the last boot was never admitted.
 *
 * Suppose that the peers know boot epoch 7, and an old copy of the data has epoch 5. If every rejected start raised the
 * epoch, a few restarts would take the copy past 7, and the peers could no longer tell that it is old.
 */
export function nextBoot(identity: Identity, random: Random): Identity & { readonly life: Boot } {
  const { incarnation, life: last, admitted } = identity;
  if (last !== null && !admitted) return { ...identity, life: last };
  const boot = (last?.boot ?? 0) + 1;
  const name = bootId(incarnation, boot, drawName(random, 1));
  return { ...identity, life: { name, boot }, admitted: false, previous: last };
}

export function setIdentity(identity: Identity): BatchOp {
  return setRecord(identityKey, { ...identity, format: recordFormat });
}

/** Synced regardless of `syncWrites`: an identity that peers have seen must never be reused for other state. */
export async function writeIdentity(storage: Storage, identity: Identity, ops: readonly BatchOp[] = []): Promise<void> {
  await storage.batch([...ops, setIdentity(identity)], { sync: true });
}

/** `words` times 32 random bits, in hexadecimal. */
export function drawName(random: Random, words: number): string {
  const word = (): string =>
    Math.floor(random() * 2 ** 32)
      .toString(16)
      .padStart(8, '0');
  return Array.from({ length: words }, word).join('');
}
