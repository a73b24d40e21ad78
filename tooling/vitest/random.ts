import type { Random } from '@raft/core';

export { seededRandom } from '../write-path/draws.mjs';

/** A whole number from 0 to `below - 1`. */
export function drawBelow(random: Random, below: number): number {
  return Math.floor(random() * below);
}
