import type { EntryBlock, Storage } from '@raft/base';
import { emptyConfiguration } from '../log/configuration.js';
import { sourceOf } from '../log/origin.js';
import { RaftLog } from '../log/raft-log.js';
import type { LogPosition } from '../log/terms.js';
import type { DurableLog } from './durable-log.js';
import { unstartedKey } from './keys.js';
import type { StoredState } from './load.js';
import { readRecord } from './record.js';

/** How the single-node cluster in a storage was created, until a node has started it. */
export type Unstarted = 'restored' | 'recovered';

/** A restored or recovered cluster whose start is held back until the peers have been asked. */
export interface HeldStart {
  readonly kind: Unstarted;
  /** A short hash that identifies the backup or the lost cluster that the data came from. */
  readonly source: string;
  /** The last entry inherited from the old cluster. */
  readonly last: LogPosition;
  /** Whether the backup has several members. */
  readonly hadOthers: boolean;
  /** The first entry of a restored cluster. It stays out of the log until this node starts the cluster. */
  readonly firstBlock: EntryBlock | null;
}

/** How a node finds the other members. */
interface Company {
  readonly peers: readonly unknown[];
  readonly join: readonly string[];
  readonly discovery?: unknown;
}

interface StartParts {
  readonly storage: Storage;
  readonly durable: DurableLog;
  readonly company: Company;
  /** See `Transport.isInProcess`. */
  readonly isInProcess: boolean;
}

const hasOthers = ({ peers, discovery }: Company): boolean => peers.length > 1 || discovery !== undefined;

/**
 * Whether a restored node may be the one that starts the cluster. One that knows no other member may only if `peers`
 * names it as the first member, or the backup had no other.
 */
export function mayStartRestored(company: Company, hadOthers: boolean): boolean {
  return hasOthers(company) || (company.join.length === 0 && (company.peers.length > 0 || !hadOthers));
}

/**
 * Holds back the start of a restored or recovered cluster, since other members may have been restored too, or still run.
 * A restored node then runs with the backup's state and no membership, so that it can start the cluster or join it.
 */
export async function holdStart(
  state: StoredState,
  { storage, durable, company, isInProcess }: StartParts,
): Promise<{ readonly state: StoredState; readonly held: HeldStart | null }> {
  const kind = await readRecord<Unstarted>(storage, unstartedKey);
  if (kind === undefined) return { state, held: null };
  const { log, snapshot } = state;
  const source = sourceOf(log.configuration.origin);
  const index = log.lastIndex - 1;
  // The first release starts a restored cluster without deleting this record, so check that the log has not grown
  // since.
  const isUnstarted = log.configurationIndex === log.lastIndex && log.configuration.members.length === 1;
  const hadOthers = (snapshot?.metadata.configuration.members.length ?? 0) > 1;
  const isAlone = isInProcess && mayStartRestored(company, hadOthers);
  const mustAsk = hasOthers(company) || (kind === 'restored' && !isAlone);
  if (kind === null || source === null || !isUnstarted || !mustAsk || state.isCorrupt) {
    await storage.delete(unstartedKey, { sync: true });
    return { state, held: null };
  }
  const held = { kind, source, last: { index, term: log.termAt(index) ?? 0 }, hadOthers, firstBlock: null };
  if (kind === 'recovered' || snapshot?.metadata.index !== index) {
    return { state, held: { ...held, kind: 'recovered' } };
  }
  const [firstBlock = null] = await durable.read(index + 1, 1, Number.POSITIVE_INFINITY);
  durable.distrustFrom(index + 1);
  const bare = new RaftLog({ ...snapshot.metadata, configuration: emptyConfiguration, configurationIndex: 0 });
  return { state: { ...state, log: bare, hardState: { term: 0, vote: null } }, held: { ...held, firstBlock } };
}
