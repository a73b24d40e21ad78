import type { Replica } from '../../consensus/replica.js';
import type { Clock, Timer } from '../../contracts/clock.js';
import type { Logger } from '../../contracts/logger.js';
import type { SnapshotMetadata, SnapshotResponse } from '../../contracts/messages.js';
import type { Transport } from '../../contracts/transport.js';
import { isDamage } from '../../disk/record.js';
import type { SnapshotStore, StoredSnapshot } from '../../disk/snapshot-store.js';
import { configurationBytes } from '../../log/member-checks.js';
import type { Capabilities } from '../limits/capabilities.js';
import type { SnapshotReaders } from './ref-counts.js';

/** Chunks sent ahead of the receiver's responses. */
const chunksAhead = 4;
/** Attempts without a response before the send is abandoned. */
const maxAttempts = 5;

/** The rest of a chunk's header: numbers, and the ids of removed members. */
const headerOverheadBytes = 16 * 1024;

interface Transfer {
  readonly peer: string;
  readonly snapshot: StoredSnapshot;
  readonly term: number;
  /** The bytes acknowledged by the receiver, and the bytes sent. */
  acknowledged: number;
  sent: number;
  attempts: number;
  /**
   * Chunks that may be sent ahead. One after a timeout, because earlier chunks may still be in flight on a slow link.
   */
  ahead: number;
  /** The interval between the last two responses, and the time of the last. */
  answerMs: number;
  answeredAt: number;
  timer: Timer | null;
  pumping: boolean;
  /** The earliest time for the next chunk under the rate limit. */
  paidAt: number;
}

export interface SnapshotSenderParts {
  readonly replica: Replica;
  readonly store: SnapshotStore;
  readonly readers: SnapshotReaders;
  readonly transport: Transport;
  readonly capabilities: Pick<Capabilities, 'limit'>;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly options: {
    readonly electionTimeoutMaxMs: number;
    readonly snapshotBytesPerSecond: number;
    readonly snapshotChunkBytes: number;
  };
  /** The send was abandoned; consensus decides what follows. */
  onFailed(peer: string): void;
  /** The snapshot is corrupt, and the peer must wait for a new one. */
  onDamaged(peer: string): void;
  onFailure(error: unknown): void;
}

/**
 * Streams the latest snapshot to followers, a few chunks ahead of their responses. Each response names the next offset,
 * so an interrupted send resumes there.
 */
export class SnapshotSender {
  private readonly transfers = new Map<string, Transfer>();

  constructor(private readonly parts: SnapshotSenderParts) {}

  start(peer: string, snapshot: StoredSnapshot): void {
    this.end(peer);
    const { term } = this.parts.replica;
    const transfer: Transfer = {
      peer,
      snapshot,
      term,
      acknowledged: 0,
      sent: 0,
      attempts: 0,
      ahead: chunksAhead,
      answerMs: 0,
      answeredAt: this.parts.clock.now(),
      timer: null,
      pumping: false,
      paidAt: 0,
    };
    this.transfers.set(peer, transfer);
    this.parts.readers.add(snapshot);
    this.parts.logger.info({ peer, index: snapshot.metadata.index }, 'sending a snapshot');
    this.expectAnswer(transfer);
    this.pump(transfer);
  }

  answered(peer: string, { snapshotIndex, offset, installed }: SnapshotResponse): void {
    const transfer = this.transfers.get(peer);
    if (transfer === undefined || transfer.snapshot.metadata.index !== snapshotIndex) return;
    if (installed) {
      this.end(peer);
      return;
    }
    if (offset > transfer.snapshot.metadata.size) return;
    const now = this.parts.clock.now();
    transfer.answerMs = now - transfer.answeredAt;
    transfer.answeredAt = now;
    transfer.attempts = 0;
    transfer.ahead = chunksAhead;
    if (offset < transfer.acknowledged || offset > transfer.sent) transfer.sent = offset;
    transfer.acknowledged = offset;
    this.expectAnswer(transfer);
    this.pump(transfer);
  }

  /** Ends all sends when leadership ends. */
  stopAll(): void {
    for (const peer of [...this.transfers.keys()]) this.end(peer);
  }

  private end(peer: string): void {
    const transfer = this.transfers.get(peer);
    if (transfer === undefined) return;
    transfer.timer?.cancel();
    this.transfers.delete(peer);
    this.parts.readers.leave(transfer.snapshot);
  }

  /** Arms the response timeout, extended by any rate-limit pause. */
  private expectAnswer(transfer: Transfer): void {
    const { clock, options } = this.parts;
    const silentMs = Math.max(0, transfer.paidAt - clock.now());
    // A slow link needs longer per chunk. The allowance is capped, so that a peer that was down resumes promptly.
    const slowMs = 2 * Math.min(transfer.answerMs, 2 * options.electionTimeoutMaxMs);
    transfer.timer?.cancel();
    transfer.timer = clock.setTimer(
      () => {
        if (++transfer.attempts >= maxAttempts) {
          this.end(transfer.peer);
          this.parts.onFailed(transfer.peer);
          return;
        }
        transfer.sent = transfer.acknowledged;
        transfer.ahead = 1;
        this.expectAnswer(transfer);
        this.pump(transfer);
      },
      silentMs + slowMs + options.electionTimeoutMaxMs,
    );
  }

  private pump(transfer: Transfer): void {
    if (transfer.pumping) return;
    transfer.pumping = true;
    this.sendChunks(transfer)
      .catch((error: unknown) => {
        // After a send has ended, its snapshot may be removed during a read. That is not a failure.
        if (this.transfers.get(transfer.peer) !== transfer) return;
        if (!isDamage(error)) {
          this.parts.onFailure(error);
          return;
        }
        this.end(transfer.peer);
        this.parts.onDamaged(transfer.peer);
      })
      .finally(() => {
        transfer.pumping = false;
      });
  }

  private async sendChunks(transfer: Transfer): Promise<void> {
    const { replica, store, transport } = this.parts;
    const { metadata } = transfer.snapshot;
    let { ahead } = transfer;
    while (ahead > 0 && (transfer.sent < metadata.size || metadata.size === 0)) {
      await this.untilPaid(transfer);
      const offset = transfer.sent;
      // The snapshot may have been taken with larger chunks than are wanted now.
      const chunk = metadata.size === 0 ? new Uint8Array(0) : await store.readFrom(transfer.snapshot, offset);
      const data = chunk.subarray(0, this.chunkBytes(metadata));
      const { leadership, term } = replica;
      if (this.transfers.get(transfer.peer) !== transfer || leadership === null || term !== transfer.term) return;
      if (transfer.sent !== offset) continue;
      const { round } = leadership;
      transport.send(transfer.peer, { type: 'snapshotRequest', term, round, snapshot: metadata, offset, data });
      transfer.sent += data.length;
      this.charge(transfer, data.length);
      ahead = transfer.ahead - Math.ceil((transfer.sent - transfer.acknowledged) / Math.max(1, data.length));
      if (metadata.size === 0) return;
    }
  }

  /** Each chunk shares its message with the snapshot's header. */
  private chunkBytes({ configuration }: SnapshotMetadata): number {
    const { options, capabilities } = this.parts;
    const room = capabilities.limit.messageBytes - headerOverheadBytes - configurationBytes(configuration);
    return Math.max(1, Math.min(options.snapshotChunkBytes, room));
  }

  private charge(transfer: Transfer, bytes: number): void {
    const { snapshotBytesPerSecond } = this.parts.options;
    if (snapshotBytesPerSecond === 0) return;
    transfer.paidAt = Math.max(transfer.paidAt, this.parts.clock.now()) + (1_000 * bytes) / snapshotBytesPerSecond;
  }

  private async untilPaid({ paidAt }: Transfer): Promise<void> {
    const { clock } = this.parts;
    const waitMs = paidAt - clock.now();
    if (waitMs > 0) await new Promise<void>((resolve) => clock.setTimer(resolve, waitMs));
  }
}
