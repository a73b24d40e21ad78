import type { ReadResult } from '@raft/core';
import { clientWindows, type NodeStatus } from '@raft/wire/client';
import type { RequestChannel } from './channel.js';
import { tooLarge } from './errors.js';
import { frameOverhead, type Link } from './link.js';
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

  constructor(channel: RequestChannel) {
    this.#channel = channel;
  }

  get isBusy(): boolean {
    return this.#inFlight.size > 0;
  }

  add(call: ReadCall): void {
    this.#queue.push(call);
  }

  send(link: Link, { maxFrameBytes }: NodeStatus): void {
    for (let call = this.#queue.first; call !== undefined; call = this.#queue.first) {
      if (this.#inFlight.size >= clientWindows.reads) return;
      this.#queue.dropFirst();
      if (call.bytes + frameOverhead > maxFrameBytes) {
        this.#channel.pending.reject(call, tooLarge(call.bytes + frameOverhead, maxFrameBytes));
        continue;
      }
      const id = this.#channel.nextId();
      link.write(`["read",${id},${call.timeoutMs},${call.text}]`, call.bytes);
      this.#inFlight.set(id, call);
    }
  }

  rewind(): void {
    this.#queue.putBack([...this.#inFlight.values()]);
    this.#inFlight.clear();
  }

  /** Removes and returns the in-flight call with this id; undefined if there is none. */
  take(id: number): ReadCall | undefined {
    const call = this.#inFlight.get(id);
    if (this.#inFlight.delete(id) && this.#queue.first !== undefined) this.#channel.wake();
    return call;
  }
}
