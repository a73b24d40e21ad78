import type { Message, Sender } from '@raft/core';
import type { Rng } from '../engine/random.js';

export interface ArchivedMessage {
  readonly sender: Sender;
  readonly to: string;
  readonly message: Message;
}

const capacity = 2_000;

/** Consensus messages must be safe to delay and duplicate; client requests are delivered at most once. */
export function isReplayable({ type }: Message): boolean {
  switch (type) {
    case 'proposeRequest':
    case 'proposeResponse':
    case 'callRequest':
    case 'callResponse':
    case 'readIndexRequest':
    case 'readIndexResponse':
      return false;
    default:
      return true;
  }
}

/** A sample of the messages of the whole run, for replaying much later. */
export class Archive {
  private readonly messages: ArchivedMessage[] = [];
  private seen = 0;

  keep(letter: ArchivedMessage): void {
    const at = this.seen++;
    if (at < capacity) this.messages.push(letter);
    // Every seventh takes the place of an older one: old and new stay mixed.
    else if (at % 7 === 0) this.messages[(at / 7) % capacity] = letter;
  }

  draw(rng: Rng): ArchivedMessage | undefined {
    return this.messages.length === 0 ? undefined : rng.pick(this.messages);
  }
}
