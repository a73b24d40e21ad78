import type { Random } from '@raft/base';

/**
 * Request ids for one boot. They start at a random number, so that a response meant for an earlier boot is not mistaken
 * for a current one.
 */
export class RequestIds {
  private last: number;

  constructor(random: Random) {
    this.last = Math.floor(random() * 2 ** 48);
  }

  next(): number {
    return ++this.last;
  }
}
