import { encodeConfiguration, votersOnly } from '../consensus/configuration.js';
import type { Random } from '../contracts/clock.js';
import type { BatchOp, Storage } from '../contracts/storage.js';
import type { PeerAddress } from '../contracts/transport.js';
import { drawName, type Identity, setIdentity } from '../disk/identity.js';
import {
  formationKey,
  foundedKey,
  hardStateKey,
  logEnd,
  logKey,
  logTailKey,
  peersEnd,
  peersStart,
  promiseKey,
} from '../disk/keys.js';
import { readWhole, setRecord } from '../disk/record.js';
import { EntryBlock, EntryType } from '../log/entry-block.js';
import type { LogPosition } from '../log/terms.js';

export interface Founding {
  readonly clusterId: string;
  readonly member: PeerAddress;
  /** The end of the log that the cluster goes on from. */
  readonly last: LogPosition;
  readonly term: number;
  readonly clusterTime: number;
  /** Former members, whose elections are ignored. */
  readonly removed: readonly string[];
  readonly random: Random;
}

/**
 * Makes the storage that of a cluster with one voter, in one atomic write together with `ops`: its configuration is the
 * next entry of the log. The data get an incarnation of their own, so that no former member takes them for what they were.
 */
export async function found(storage: Storage, founding: Founding, ops: readonly BatchOp[]): Promise<Identity> {
  const { clusterId, member, last, term, clusterTime, removed, random } = founding;
  const incarnation = drawName(random, 4);
  const configuration = { ...votersOnly([{ ...member, incarnation }], incarnation), removed };
  const index = last.index + 1;
  const entry = { type: EntryType.config, data: encodeConfiguration(configuration) };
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
  // Of several recoveries without a start in between, the first one counts.
  const before = (await readWhole<number>(storage, foundedKey)) ?? Number.POSITIVE_INFINITY;
  await storage.batch(
    [
      ...ops,
      { type: 'deleteRange', start: logKey(index), end: logEnd },
      { type: 'deleteRange', start: peersStart, end: peersEnd },
      { type: 'delete', key: promiseKey },
      { type: 'delete', key: formationKey },
      { type: 'set', key: logKey(index), value: block.bytes },
      setRecord(logTailKey, { index, term }),
      setRecord(hardStateKey, { term, vote: null }),
      setIdentity(identity),
      setRecord(foundedKey, Math.min(before, last.index)),
    ],
    { sync: true },
  );
  return identity;
}
