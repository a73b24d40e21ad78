import { type MessagePort, receiveMessageOnPort } from 'node:worker_threads';
import { Frame } from './frame.js';

/**
 * Whose turn it is. Only the caller leaves `answered` and `requested` for `awaited`; only the worker returns to
 * `answered`.
 */
export const turns = {
  answered: 0,
  /** The caller may be blocked on this word. */
  requested: 1,
  /** The caller has returned to its event loop, and needs a message to be woken. */
  awaited: 2,
} as const;

/** The words at the start of the shared memory. */
export const words = { turn: 0, notes: 1, micros: 2 } as const;

const headerBytes = 64;

/** A frame that is larger gets memory of its own. */
const sharedFrameBytes = 1024 * 1024;

/** What does not go through the shared memory. */
export type Note =
  | { readonly type: 'frame'; readonly bytes: ArrayBuffer }
  | { readonly type: 'value' | 'error'; readonly value: unknown }
  | { readonly type: 'warning'; readonly fields: object; readonly error: unknown; readonly message: string };

/** What one thread needs to use a channel. */
export interface ChannelEnd {
  readonly memory: SharedArrayBuffer;
  readonly port: MessagePort;
}

export const channelMemory = (): SharedArrayBuffer => new SharedArrayBuffer(headerBytes + sharedFrameBytes);

const noNotes: readonly Note[] = [];

/**
 * One end of the link between a store and its worker. A request or response is one frame in shared memory, which costs
 * less than a structured clone, and any number of notes on a port. An end uses them only during its turn.
 */
export class ThreadChannel {
  readonly control: Int32Array;
  readonly #port: MessagePort;
  readonly #shared: Frame;
  #oversized: ArrayBuffer | undefined;

  constructor({ memory, port }: ChannelEnd) {
    this.control = new Int32Array(memory, 0, headerBytes / 4);
    this.#shared = new Frame(new Uint8Array(memory, headerBytes));
    this.#port = port;
  }

  /** An empty frame with room for `bytes`. Call `flush` when it is filled. */
  frameFor(bytes: number): Frame {
    if (bytes <= sharedFrameBytes) return this.#shared.rewind();
    this.#oversized = new ArrayBuffer(bytes);
    return new Frame(new Uint8Array(this.#oversized));
  }

  flush(): void {
    const bytes = this.#oversized;
    this.#oversized = undefined;
    if (bytes !== undefined) this.post({ type: 'frame', bytes });
  }

  post(note: Note): void {
    this.#port.postMessage(note, note.type === 'frame' ? [note.bytes] : []);
    Atomics.add(this.control, words.notes, 1);
  }

  /** Removes and returns the notes of the other end. */
  takeNotes(): readonly Note[] {
    const length = Atomics.exchange(this.control, words.notes, 0);
    return length === 0 ? noNotes : Array.from({ length }, (): Note => receiveMessageOnPort(this.#port)?.message);
  }

  /** The frame that came with these notes. */
  frameOf(notes: readonly Note[]): Frame {
    for (const note of notes) if (note.type === 'frame') return new Frame(new Uint8Array(note.bytes));
    return this.#shared.rewind();
  }
}
