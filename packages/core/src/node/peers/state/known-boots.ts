import { type BatchOp, type KeyValue, RaftError, type Sender } from '@raft/base';
import { type PeerIdentity, parseBootId, peerIdentityOf } from '../../../consensus/state/peer-identity.js';
import type { Boot } from '../../../disk/identity.js';
import { peerId, peerKey, peersEnd, peersStart } from '../../../disk/keys.js';
import { decodeRecord, isCorruption, setRecord } from '../../../disk/record.js';
import { memberOf } from '../../../log/configuration.js';
import type { NodeContext } from '../../context/context.js';

/** The stored record of a peer: its last admitted boot, and the highest boot epoch that it has reported. */
interface PeerRecord {
  readonly life: string;
  readonly boot: number;
  /**
   * The peer's earlier incarnations (storage identities). A node that presents one of them runs on an old copy of the
   * data.
   */
  readonly formerly?: readonly string[];
}

interface Known {
  readonly peerIdentity: PeerIdentity;
  readonly boot: number;
  readonly formerly: readonly string[];
  readonly durable: Promise<void>;
}

/** How many non-members are remembered, latest first. Initial members and joining nodes start as non-members. */
const maxNonMembers = 100;

/**
 * The latest boot of each peer. Messages from earlier boots are stale and ignored: what they acknowledged may have been
 * lost with their data. See docs/internals/identity.md.
 */
export class KnownBoots {
  private readonly known = new Map<string, Known>();
  private stopped = false;

  constructor(private readonly context: NodeContext) {}

  /** An unreadable record counts as missing: that peer's next boot is then accepted with any boot epoch. */
  async load(): Promise<void> {
    for (const { key, value } of await this.records()) {
      const known = decodeRecord<PeerRecord>(value);
      if (known !== null) this.remember(parseBootId(peerId(key), known.life), known, Promise.resolve());
    }
  }

  /**
   * Reads the stored records of all peers. Returns none on corruption, because a storage with its own checksums fails
   * the whole range read for one corrupt record.
   */
  private async records(): Promise<readonly KeyValue[]> {
    try {
      return await this.context.storage.getRange(peersStart, peersEnd);
    } catch (error) {
      if (isCorruption(error)) return [];
      throw error;
    }
  }

  async stop(): Promise<void> {
    this.stopped = true;
    await Promise.allSettled([...this.known.values()].map(({ durable }) => durable));
  }

  /** Identifies a sender; null if its message is from an earlier boot. */
  identify(sender: Sender): PeerIdentity | null {
    const known = this.known.get(sender.id);
    if (known?.peerIdentity.life === sender.incarnation) return known.peerIdentity;
    const peerIdentity = peerIdentityOf(sender);
    // A sender with another incarnation is passed on: the consensus layer handles and reports the mismatch.
    const expected = this.incarnationOf(peerIdentity.id);
    if (expected !== '' && expected !== peerIdentity.incarnation) return peerIdentity;
    // Ignore an incarnation that the peer has abandoned. This node's configuration may be out of date and still list
    // it.
    if (known?.formerly.includes(peerIdentity.incarnation)) return null;
    if (known?.peerIdentity.incarnation === peerIdentity.incarnation && peerIdentity.boot <= known.boot) return null;
    // Record this boot: the peer sends consensus messages, so it has been admitted. The rejection can be ignored,
    // because a failed write stops the node through `onFailure`.
    this.accept(peerIdentity, peerIdentity.boot).catch(() => {});
    return peerIdentity;
  }

  /** Whether a later boot of the same storage has replaced this one, so that `identify` ignores its messages. */
  isSuperseded({ id, incarnation, boot, life }: PeerIdentity): boolean {
    const known = this.known.get(id);
    return known?.peerIdentity.incarnation === incarnation && known.peerIdentity.life !== life && boot <= known.boot;
  }

  /** The member's incarnation in the configuration; empty if there is none. */
  incarnationOf(id: string): string {
    return memberOf(this.context.replica.configuration, id)?.incarnation ?? '';
  }

  /**
   * Whether the requester's data are an old copy: this node knows a boot or a boot epoch of that storage which the
   * request does not account for.
   *
   * Example: this node knows boot epoch 7. A request whose previous boot ended at epoch 6 comes from a copy that was
   * made before 7.
   */
  knowsLater({ id, incarnation, life }: PeerIdentity, boot: number, previous: Boot | null): boolean {
    const known = this.known.get(id);
    if (known === undefined) return false;
    if (known.peerIdentity.incarnation !== incarnation) return known.formerly.includes(incarnation);
    if (known.peerIdentity.life === life) return known.boot > boot;
    if (known.peerIdentity.life === previous?.name) return known.boot > previous.boot;
    // The known boot is neither the requester's current boot nor its previous one. That is fine if this node has merely
    // missed some restarts, in which case the known boot has a lower epoch than the previous one.
    return known.boot >= (previous?.boot ?? 0);
  }

  /** Records the boot, and resolves when that is durable. Rejects if the write fails. */
  async accept(peerIdentity: PeerIdentity, boot: number, formerly: readonly string[] = []): Promise<void> {
    const known = this.known.get(peerIdentity.id);
    if (known?.peerIdentity.life === peerIdentity.life && known.boot >= boot) return known.durable;
    // Keep the peer's abandoned incarnations from the earlier record, so that they are never accepted again.
    const over = [...new Set([...(known?.formerly ?? []), ...formerly])];
    const record: PeerRecord = { life: peerIdentity.life, boot, formerly: over };
    const durable = this.write(peerIdentity.id, record, this.expendable(peerIdentity.id));
    this.remember(peerIdentity, record, durable);
    await durable;
  }

  private remember(peerIdentity: PeerIdentity, { boot, formerly = [] }: PeerRecord, durable: Promise<void>): void {
    this.known.set(peerIdentity.id, { peerIdentity, boot, formerly, durable });
  }

  /** The non-members to evict for a new one. The table is bounded because a peer can use any number of ids. */
  private expendable(newcomer: string): string[] {
    const { configuration } = this.context.replica;
    if (this.known.has(newcomer) || this.known.size < maxNonMembers) return [];
    const nonMembers = [...this.known.keys()].filter((id) => memberOf(configuration, id) === undefined);
    return nonMembers.slice(0, Math.max(0, nonMembers.length + 1 - maxNonMembers));
  }

  private write(id: string, record: PeerRecord, forgotten: readonly string[]): Promise<void> {
    for (const nonMember of forgotten) this.known.delete(nonMember);
    const ops: BatchOp[] = forgotten.map((nonMember) => ({ type: 'delete', key: peerKey(nonMember) }));
    const written = this.context.storage.batch([...ops, setRecord(peerKey(id), record)], { sync: true });
    written.catch((error: unknown) => {
      if (!this.stopped) this.context.onFailure(RaftError.from(error, 'RAFT_STORAGE_FAILED'));
    });
    return written;
  }
}
