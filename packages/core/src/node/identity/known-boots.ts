import type { Replica } from '../../consensus/replica.js';
import { type PeerIdentity, peerIdentityOf, speakerOf } from '../../consensus/state/peer-identity.js';
import { RaftError } from '../../contracts/errors.js';
import type { BatchOp, KeyValue, Storage } from '../../contracts/storage.js';
import type { Sender } from '../../contracts/transport.js';
import type { Boot } from '../../disk/identity.js';
import { peerId, peerKey, peersEnd, peersStart } from '../../disk/keys.js';
import { decodeRecord, isDamage, setRecord } from '../../disk/record.js';
import { memberOf } from '../../log/configuration.js';

/** The record of another node: the life it was last accepted in, and the highest boot number it has stated. */
interface PeerRecord {
  readonly life: string;
  readonly boot: number;
  /** Incarnations that are over: whoever comes with them has an old copy. */
  readonly formerly?: readonly string[];
}

interface Known {
  readonly peerIdentity: PeerIdentity;
  readonly boot: number;
  readonly formerly: readonly string[];
  readonly durable: Promise<void>;
}

/** How many nodes that are no members are remembered: the latest. Founders and joiners are strangers at first. */
const maxStrangers = 100;

export interface KnownBootsParts {
  readonly storage: Storage;
  readonly replica: Pick<Replica, 'configuration'>;
  onFailure(error: RaftError): void;
}

/**
 * Which life each of the other nodes is in. Only the latest is heard: what an earlier one promised may have been lost
 * with its data, and what it still says is old. See docs/internals/identity.md.
 */
export class KnownBoots {
  private readonly known = new Map<string, Known>();
  private stopped = false;

  constructor(private readonly parts: KnownBootsParts) {}

  /** A record that cannot be read is as good as none: the node's next life is then accepted whatever its number. */
  async load(): Promise<void> {
    for (const { key, value } of await this.records()) {
      const known = decodeRecord<PeerRecord>(value);
      if (known !== null) this.remember(speakerOf(peerId(key), known.life), known, Promise.resolve());
    }
  }

  /** A storage that verifies its records gives none of a range in which one is damaged. */
  private async records(): Promise<readonly KeyValue[]> {
    try {
      return await this.parts.storage.getRange(peersStart, peersEnd);
    } catch (error) {
      if (isDamage(error)) return [];
      throw error;
    }
  }

  async stop(): Promise<void> {
    this.stopped = true;
    await Promise.allSettled([...this.known.values()].map(({ durable }) => durable));
  }

  /** Who speaks; null when what it says is old. */
  hear(sender: Sender): PeerIdentity | null {
    const known = this.known.get(sender.id);
    if (known?.peerIdentity.life === sender.incarnation) return known.peerIdentity;
    const peerIdentity = peerIdentityOf(sender);
    // Consensus refuses it, and says so.
    const expected = this.dataOf(peerIdentity.id);
    if (expected !== '' && expected !== peerIdentity.incarnation) return peerIdentity;
    // By a configuration from before it was let in anew, an old copy is the member.
    if (known?.formerly.includes(peerIdentity.incarnation)) return null;
    if (known?.peerIdentity.incarnation === peerIdentity.incarnation && peerIdentity.boot <= known.boot) return null;
    // It speaks, so the others have accepted it. A write that fails ends the node by itself.
    this.accept(peerIdentity, peerIdentity.boot).catch(() => {});
    return peerIdentity;
  }

  /** The data that the configuration names for this member; empty when it names none. */
  dataOf(id: string): string {
    return memberOf(this.parts.replica.configuration, id)?.incarnation ?? '';
  }

  /** Whether these data have been further than they say: in a life that they do not know of, or in this one. */
  knowsLater({ id, incarnation, life }: PeerIdentity, boot: number, previous: Boot | null): boolean {
    const known = this.known.get(id);
    if (known === undefined) return false;
    if (known.peerIdentity.incarnation !== incarnation) return known.formerly.includes(incarnation);
    if (known.peerIdentity.life === life) return known.boot > boot;
    if (known.peerIdentity.life === previous?.name) return known.boot > previous.boot;
    // Lives that went by while this node was away are older than the one before.
    return known.boot >= (previous?.boot ?? 0);
  }

  /** Keeps the life, and resolves when that is durable. Rejects when it could not be kept. */
  async accept(peerIdentity: PeerIdentity, boot: number, formerly: readonly string[] = []): Promise<void> {
    const known = this.known.get(peerIdentity.id);
    if (known?.peerIdentity.life === peerIdentity.life && known.boot >= boot) return known.durable;
    // What is over stays over, whoever speaks of it.
    const over = [...new Set([...(known?.formerly ?? []), ...formerly])];
    const record: PeerRecord = { life: peerIdentity.life, boot, formerly: over };
    const durable = this.write(peerIdentity.id, record, this.expendable(peerIdentity.id));
    this.remember(peerIdentity, record, durable);
    await durable;
  }

  private remember(peerIdentity: PeerIdentity, { boot, formerly = [] }: PeerRecord, durable: Promise<void>): void {
    this.known.set(peerIdentity.id, { peerIdentity, boot, formerly, durable });
  }

  /** Whom to forget so that there is room for one more: anybody may introduce itself under ever new names. */
  private expendable(newcomer: string): string[] {
    const { configuration } = this.parts.replica;
    if (this.known.has(newcomer) || this.known.size < maxStrangers) return [];
    const strangers = [...this.known.keys()].filter((id) => memberOf(configuration, id) === undefined);
    return strangers.slice(0, Math.max(0, strangers.length + 1 - maxStrangers));
  }

  private write(id: string, record: PeerRecord, forgotten: readonly string[]): Promise<void> {
    for (const stranger of forgotten) this.known.delete(stranger);
    const ops: BatchOp[] = forgotten.map((stranger) => ({ type: 'delete', key: peerKey(stranger) }));
    const written = this.parts.storage.batch([...ops, setRecord(peerKey(id), record)], { sync: true });
    written.catch((error: unknown) => {
      if (!this.stopped) this.parts.onFailure(RaftError.from(error, 'RAFT_STORAGE_FAILED'));
    });
    return written;
  }
}
