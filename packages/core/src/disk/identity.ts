import { lifeName } from '../consensus/state/peer-identity.js';
import type { Random } from '../contracts/clock.js';
import { RaftError } from '../contracts/errors.js';
import type { BatchOp, Storage } from '../contracts/storage.js';
import { identityKey } from './keys.js';
import { recordFormat } from './readable.js';
import { setRecord } from './record.js';

/** One run of a node, from the first start in which the others accepted it to its end. */
export interface Boot {
  /** What handshakes state: different for every life of every node. */
  readonly name: string;
  /** Higher than that of the life before, and raised now and then: an older copy of the data has a lower one. */
  readonly boot: number;
}

/** Whose data this is. */
export interface Identity {
  readonly clusterId: string;
  readonly nodeId: string;
  /** Random; tells these data from any others under the same node id. */
  readonly incarnation: string;
  /** Incarnations of the same data that had forgotten what they promised. */
  readonly formerly: readonly string[];
  readonly life: Boot | null;
  /** The others have accepted the life, and it may have made promises: the next start begins another one. */
  readonly admitted: boolean;
  readonly previous: Boot | null;
}

/** Data of another node or cluster are refused. */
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
 * The identity for a start: in a new life, unless the last one has never been accepted. An old copy that is refused and
 * started again and again must not reach the number that the others know.
 */
export function nextLife(identity: Identity, random: Random): Identity & { readonly life: Boot } {
  const { incarnation, life: last, admitted } = identity;
  if (last !== null && !admitted) return { ...identity, life: last };
  const boot = (last?.boot ?? 0) + 1;
  const name = lifeName(incarnation, boot, drawName(random, 1));
  return { ...identity, life: { name, boot }, admitted: false, previous: last };
}

export function setIdentity(identity: Identity): BatchOp {
  return setRecord(identityKey, { ...identity, format: recordFormat });
}

/** Synced whatever `syncWrites` says: what was told to others must not be told again of something else. */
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
