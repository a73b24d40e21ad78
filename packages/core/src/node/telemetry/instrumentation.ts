import type { EntryBlock, Message } from '@raft/base';
import type { Effects, LogWrite, OutgoingMessage } from '../../consensus/state/effects.js';
import { memberOf } from '../../log/configuration.js';
import type { NodeContext } from '../context/context.js';
import { AppendTimings } from './append-timings.js';
import { TracedEntries } from './traced-entries.js';

/** Reports a node's activity to its observers. Without observers, each method costs only a field check. */
export class Instrumentation {
  readonly traced: TracedEntries;
  private readonly appendTimings = new AppendTimings(
    (id) => memberOf(this.context.replica.configuration, id) !== undefined,
  );
  private applyingSince = 0;

  constructor(private readonly context: NodeContext) {
    this.traced = new TracedEntries(context);
  }

  /** Reports the messages just sent and the write just submitted. */
  carriedOut({ messages, write }: Effects): void {
    if (write !== null) this.traced.appended(write.blocks);
    const { observers, options } = this.context;
    if (messages.length === 0 || (observers.current === null && !options.logRaftDetails)) return;
    for (const message of messages) this.sent(message);
  }

  received(peer: string, message: Message): void {
    const { observers, options, logger, clock } = this.context;
    if (options.logRaftDetails) logger.debug({ peer, ...detailsOf(message) }, `received ${message.type}`);
    const { current } = observers;
    if (current === null || message.type !== 'appendResponse' || !message.accepted) return;
    const flight = this.appendTimings.acknowledged(peer, message.index);
    if (flight === null) return;
    const roundTripMs = clock.now() - flight.sentAt;
    current.appendAcknowledged?.({ peer, index: message.index, roundTripMs });
    this.traced.replicated(peer, flight.firstIndex, message.index, roundTripMs);
  }

  written({ blocks }: LogWrite, durationMs: number): void {
    let bytes = 0;
    let entries = 0;
    for (const block of blocks) {
      bytes += block.byteLength;
      entries += block.count;
    }
    this.traced.appending(blocks, durationMs);
    this.context.observers.current?.written?.({ durationMs, bytes, entries });
  }

  committed(from: number, to: number): void {
    this.traced.committed(from, to);
    this.context.observers.current?.committed?.({ from, to });
  }

  /** The state machine is about to get entries of `block`. */
  applying(block: EntryBlock): void {
    if (block.traced || this.context.observers.current !== null) this.applyingSince = this.context.clock.now();
  }

  applied(block: EntryBlock, from: number, to: number): void {
    const { observers, clock } = this.context;
    if (!block.traced && observers.current === null) return;
    const durationMs = clock.now() - this.applyingSince;
    this.traced.applied(block, from, to, durationMs);
    const isReplay = to <= this.context.replica.log.replayedTo;
    observers.current?.applied?.(isReplay ? { from, to, durationMs, isReplay } : { from, to, durationMs });
  }

  private sent({ to: peer, message }: OutgoingMessage): void {
    const { observers, options, logger, clock } = this.context;
    if (options.logRaftDetails) logger.debug({ peer, ...detailsOf(message) }, `sent ${message.type}`);
    if (observers.current === null || message.type !== 'appendRequest' || message.blocks.length === 0) return;
    const { blocks } = message;
    const lastIndex = blocks.at(-1)!.lastIndex;
    this.appendTimings.sent(peer, { firstIndex: blocks[0]!.firstIndex, lastIndex, sentAt: clock.now() });
    let bytes = 0;
    for (const block of blocks) bytes += block.byteLength;
    observers.current.appendSent?.({ peer, bytes, entries: lastIndex - blocks[0]!.firstIndex + 1 });
  }
}

/** The fields of a message that are worth a debug log line: no objects, and no strings of over 100 characters. */
function detailsOf(message: Message): Readonly<Record<string, unknown>> {
  const isShort = (value: unknown): boolean =>
    typeof value !== 'object' && !(typeof value === 'string' && value.length > 100);
  return Object.fromEntries(Object.entries(message).filter(([name, value]) => name !== 'type' && isShort(value)));
}
