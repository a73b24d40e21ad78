import type { ReadResult } from '@raft/base';
import { clientWindows, type NodeStatus } from '@raft/base/client-protocol';
import { realNow } from '@raft/base/internal';
import type { RequestChannel } from './channel.js';
import { tooLarge } from './errors.js';
import { frameOverhead, type Link } from './link.js';
import { LoadShedder } from './load-shedder.js';
import { Call } from './pending.js';
import { CallQueue } from './queue.js';

export class ReadCall extends Call<ReadResult<unknown>> {
  isBounded = false;
}

/** Sends queries. They change nothing, so those without a response are sent again on the next connection. */
export class Reads {
  readonly #queue = new CallQueue<ReadCall>();
  readonly #inFlight = new Map<number, ReadCall>();
  readonly #channel: RequestChannel;
  readonly #shedder: LoadShedder;

  constructor(channel: RequestChannel) {
    this.#channel = channel;
    this.#shedder = new LoadShedder(channel, this.#queue);
  }

  get isBusy(): boolean {
    return this.#inFlight.size > 0;
  }

  add(call: ReadCall): void {
    this.#queue.push(call);
    this.#shedder.joined(call);
  }

  send(link: Link, status: NodeStatus): void {
    const now = realNow();
    this.#shedder.shed(now);
    let id = 0;
    for (let call = this.#queue.first; call !== undefined; call = this.#queue.first) {
      if (this.#inFlight.size >= clientWindows.reads) break;
      this.#queue.dropFirst();
      if (call.bytes + frameOverhead > status.maxFrameBytes) {
        this.#channel.pending.reject(call, tooLarge(call.bytes + frameOverhead, status));
        continue;
      }
      id = this.#channel.nextId();
      link.write(`["read",${id},${this.#shedder.timeoutOf(call, now)},${call.text}]`, call.bytes);
      this.#inFlight.set(id, call);
    }
    this.#shedder.sent(id, now);
  }

  rewind(): void {
    this.#queue.putBack([...this.#inFlight.values()]);
    this.#inFlight.clear();
    this.#shedder.rewound();
  }

  /** Removes and returns the in-flight call with this id; undefined if there is none. */
  take(id: number): ReadCall | undefined {
    const call = this.#inFlight.get(id);
    if (!this.#inFlight.delete(id)) return undefined;
    this.#shedder.answered(id);
    if (this.#queue.first !== undefined) this.#channel.wake();
    return call;
  }
}
