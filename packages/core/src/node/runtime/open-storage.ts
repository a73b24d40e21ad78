import type { BatchOp, PeerAddress } from '@raft/base';
import { having } from '@raft/base/internal';
import { type Boot, checkIdentity, drawName, type Identity, nextBoot, writeIdentity } from '../../disk/identity.js';
import { formationKey, hardStateKey, logTailKey, promiseKey } from '../../disk/keys.js';
import { type StoredState, type StoredStateParts, StoredStateReader } from '../../disk/load.js';
import { corruptRecord, setRecord } from '../../disk/record.js';
import { lastConfigurationFrom } from '../../disk/verify-log.js';
import { memberOf } from '../../log/configuration.js';
import { nothingPromised } from '../bootstrap/formation-ballots.js';
import type { NodeOptions } from '../context/context.js';

export interface OpenedData {
  readonly identity: Identity & { readonly life: Boot };
  readonly state: StoredState;
  /** If the intact entries name no other member, those that joined in the entries behind the damage. */
  readonly laterMembers: readonly PeerAddress[];
}

/**
 * Loads the node's data and begins a new boot. Corrupt data are kept, and repaired from the other members. Without
 * other members, the start fails with `RAFT_STORAGE_CORRUPT` and nothing is changed.
 */
export async function openData(options: NodeOptions, parts: Omit<StoredStateParts, 'storage'>): Promise<OpenedData> {
  const { storage, logger } = options;
  const state = await new StoredStateReader({ ...parts, storage }).read();
  const { log, damaged, forgot } = state;
  if (state.identity !== null) checkIdentity(state.identity, options);
  let laterMembers: readonly PeerAddress[] = [];
  if (!log.isWhole || forgot) {
    if (seemsAlone(state, options)) laterMembers = await requireLaterMembers(state, options);
    const last = log.lastIndex;
    if (parts.hasDiverged === true && damaged.length === 0 && !forgot) {
      logger.warn(
        {},
        "this node's state differed from the others': it does not vote until the leader has sent its own",
      );
    } else {
      logger.error(
        { damaged, last, forgot },
        'the storage is corrupt: this node does not vote until the other members have repaired it',
      );
    }
  }
  const known = forgot || state.identity === null ? newIdentity(state, options) : state.identity;
  const identity = nextBoot(known, options.random);
  await writeIdentity(storage, identity, opsFor(state));
  // The node's new incarnation (storage identity) is now durable, and tells peers that it has lost writes. So the
  // storage can clear its own record of the loss.
  if (parts.lostWrites) await having(storage, 'acceptLoss')?.acceptLoss();
  return { identity, state, laterMembers };
}

/** Whether the intact data name no peer to repair the rest from. */
function seemsAlone({ members }: StoredState, { nodeId, peers }: NodeOptions): boolean {
  const known = members.length > 0 ? members : peers;
  return known.length > 0 && known.every(({ id }) => id === nodeId);
}

/** The cluster may have grown in the entries that follow the damage. Throws if no member can repair this node. */
async function requireLaterMembers(state: StoredState, { storage, nodeId }: NodeOptions): Promise<PeerAddress[]> {
  const { log, damaged, forgot, isRepairUnfinished } = state;
  // A node that no longer knows where its log ended would lead the cluster of its intact entries.
  if (!forgot) {
    const later = await lastConfigurationFrom(storage, log.lastIndex + 1);
    // A repair deletes those entries before it has replaced them all.
    if (later === undefined && isRepairUnfinished === true) return [];
    const others = later?.members.filter(({ id }) => id !== nodeId) ?? [];
    if (others.length > 0) return others;
  }
  throw corruptRecord(storage, damaged[0] ?? `log entry ${log.lastIndex + 1}`);
}

function newIdentity({ identity, log, forgot }: StoredState, options: NodeOptions): Identity {
  const { clusterId, nodeId, random } = options;
  // The former incarnation is recorded even if it is unknown, because a node that has lost its hard state must not
  // bootstrap a cluster.
  const former = identity?.incarnation ?? memberOf(log.configuration, nodeId)?.incarnation ?? 'unknown';
  const formerly = forgot ? [...(identity?.formerly ?? []), former] : [];
  const incarnation = drawName(random, 4);
  return { clusterId, nodeId, incarnation, formerly, life: null, admitted: false, previous: null };
}

/**
 * The writes that accompany the identity. A new identity gets the records that every later start expects. An existing
 * one with a corrupt log records the position of the last entry that it has acknowledged.
 */
function opsFor({ identity, hardState, log, forgot }: StoredState): BatchOp[] {
  if (identity !== null && !forgot) return log.promised === null ? [] : [setRecord(promiseKey, log.promised)];
  return [
    setRecord(hardStateKey, hardState),
    setRecord(logTailKey, { index: log.lastIndex, term: log.lastTerm }),
    setRecord(formationKey, nothingPromised),
    { type: 'delete', key: promiseKey },
  ];
}
