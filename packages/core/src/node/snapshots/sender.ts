import type { SnapshotMetadata, SnapshotResponse, Timer } from '@raft/base';
import { isCorruption } from '../../disk/record.js';
import type { StoredSnapshot } from '../../disk/snapshot-store.js';
import { configurationBytes } from '../../log/member-checks.js';
import type { ContextWith } from '../shared/shared-parts.js';
import type { SnapshotReaders } from './readers.js';

/** Chunks sent ahead of the receiver's responses. */
const chunksAhead = 4;
/** The most bytes to fetch from the storage at once: that many chunks of the default size. */
const maxReadAheadBytes = chunksAhead * 1024 * 1024;
/** Attempts without a response before the send is abandoned. */
const maxAttempts = 5;

/**
 * Bytes reserved in each snapshot message for header fields other than the member list, such as indexes and the ids of
 * removed members.
 */
const headerOverheadBytes = 16 * 1024;

interface SnapshotSend {
  readonly peer: string;
  readonly snapshot: StoredSnapshot;
  readonly read: (offset: number) => Promise<Uint8Array>;
  readonly term: number;
  /** The bytes acknowledged by the receiver, and the bytes sent. */
  acknowledged: number;
  sent: number;
  attempts: number;
  /**
   * Chunks that may be sent ahead. Only 1 after a timeout, because earlier chunks may still be in flight on a slow
   * link.
   */
  ahead: number;
  /** The interval between the last two responses, and the time of the last. */
  responseMs: number;
  respondedAt: number;
  timer: Timer | null;
  pumping: boolean;
  /** The earliest time for the next chunk under the rate limit. */
  paidAt: number;
}

export interface SnapshotSenderParts extends ContextWith<'store' | 'capabilities'> {
  readonly readers: SnapshotReaders;
  /** The send was abandoned; consensus decides what follows. */
  onFailed(peer: string): void;
  /** The snapshot is corrupt, and the peer must wait for a new one. */
  onCorrupt(peer: string, snapshot: StoredSnapshot): void;
}

/**
 * Streams the latest snapshot to followers, a few chunks ahead of their responses. Each response names the next offset,
 * so an interrupted send resumes there.
 */
export class SnapshotSender {
  private readonly sends = new Map<string, SnapshotSend>();

  constructor(private readonly parts: SnapshotSenderParts) {}

  start(peer: string, snapshot: StoredSnapshot): void {
    this.end(peer);
    const { term } = this.parts.replica;
    // Writes wait behind the reads of all sends, so only one send reads ahead.
    const chunks = this.sends.size === 0 ? chunksAhead : 1;
    const readAheadBytes = Math.min(maxReadAheadBytes, chunks * this.parts.options.snapshotChunkBytes);
    const send: SnapshotSend = {
      peer,
      snapshot,
      read: this.parts.store.reader(snapshot, readAheadBytes),
      term,
      acknowledged: 0,
      sent: 0,
      attempts: 0,
      ahead: chunksAhead,
      responseMs: 0,
      respondedAt: this.parts.clock.now(),
      timer: null,
      pumping: false,
      paidAt: 0,
    };
    this.sends.set(peer, send);
    this.parts.readers.add(snapshot);
    this.parts.logger.info({ peer, index: snapshot.metadata.index }, 'sending a snapshot');
    this.expectResponse(send);
    this.pump(send);
  }

  answered(peer: string, { snapshotIndex, offset, installed }: SnapshotResponse): void {
    const send = this.sends.get(peer);
    if (send === undefined || send.snapshot.metadata.index !== snapshotIndex) return;
    if (installed) {
      this.end(peer);
      return;
    }
    if (offset > send.snapshot.metadata.size) return;
    const now = this.parts.clock.now();
    send.responseMs = now - send.respondedAt;
    send.respondedAt = now;
    send.attempts = 0;
    send.ahead = chunksAhead;
    if (offset < send.acknowledged || offset > send.sent) send.sent = offset;
    send.acknowledged = offset;
    this.expectResponse(send);
    this.pump(send);
  }

  /** Ends all sends when leadership ends. */
  stopAll(): void {
    for (const peer of [...this.sends.keys()]) this.end(peer);
  }

  private end(peer: string): void {
    const send = this.sends.get(peer);
    if (send === undefined) return;
    send.timer?.cancel();
    this.sends.delete(peer);
    this.parts.readers.leave(send.snapshot);
  }

  /** Arms the response timeout, extended by any rate-limit pause. */
  private expectResponse(send: SnapshotSend): void {
    const { clock, options } = this.parts;
    const silentMs = Math.max(0, send.paidAt - clock.now());
    // A slow link needs longer per chunk. The allowance is capped, so that a peer that was down resumes promptly.
    const slowMs = 2 * Math.min(send.responseMs, 2 * options.electionTimeoutMaxMs);
    send.timer?.cancel();
    send.timer = clock.setTimer(
      () => {
        if (++send.attempts >= maxAttempts) {
          this.end(send.peer);
          this.parts.onFailed(send.peer);
          return;
        }
        send.sent = send.acknowledged;
        send.ahead = 1;
        this.expectResponse(send);
        this.pump(send);
      },
      silentMs + slowMs + options.electionTimeoutMaxMs,
    );
  }

  private pump(send: SnapshotSend): void {
    if (send.pumping) return;
    send.pumping = true;
    this.sendChunks(send)
      .catch((error: unknown) => {
        // After a send has ended, its snapshot may be removed during a read. That is not a failure.
        if (this.sends.get(send.peer) !== send) return;
        if (!isCorruption(error)) {
          this.parts.onFailure(error);
          return;
        }
        this.end(send.peer);
        this.parts.onCorrupt(send.peer, send.snapshot);
      })
      .finally(() => {
        send.pumping = false;
      });
  }

  private async sendChunks(send: SnapshotSend): Promise<void> {
    const { replica, transport } = this.parts;
    const { metadata } = send.snapshot;
    let { ahead } = send;
    while (ahead > 0 && (send.sent < metadata.size || metadata.size === 0)) {
      await this.untilPaid(send);
      const offset = send.sent;
      // The snapshot may have been taken with larger chunks than are wanted now.
      const chunk = metadata.size === 0 ? new Uint8Array(0) : await send.read(offset);
      const data = chunk.subarray(0, this.chunkBytes(metadata));
      const { leadership, term } = replica;
      if (this.sends.get(send.peer) !== send || leadership === null || term !== send.term) return;
      if (send.sent !== offset) continue;
      const { round } = leadership;
      transport.send(send.peer, { type: 'snapshotRequest', term, round, snapshot: metadata, offset, data });
      send.sent += data.length;
      this.charge(send, data.length);
      ahead = send.ahead - Math.ceil((send.sent - send.acknowledged) / Math.max(1, data.length));
      if (metadata.size === 0) return;
    }
  }

  /**
   * The most snapshot bytes that one message may carry. Every message also holds the snapshot's metadata, and must fit
   * the size limit of all members.
   */
  private chunkBytes({ configuration }: SnapshotMetadata): number {
    const { options, capabilities } = this.parts;
    const room = capabilities.limit.messageBytes - headerOverheadBytes - configurationBytes(configuration);
    return Math.max(1, Math.min(options.snapshotChunkBytes, room));
  }

  private charge(send: SnapshotSend, bytes: number): void {
    const { snapshotBytesPerSecond } = this.parts.options;
    if (snapshotBytesPerSecond === 0) return;
    send.paidAt = Math.max(send.paidAt, this.parts.clock.now()) + (1_000 * bytes) / snapshotBytesPerSecond;
  }

  private async untilPaid({ paidAt }: SnapshotSend): Promise<void> {
    const { clock } = this.parts;
    const waitMs = paidAt - clock.now();
    if (waitMs > 0) await new Promise<void>((resolve) => clock.setTimer(resolve, waitMs));
  }
}
