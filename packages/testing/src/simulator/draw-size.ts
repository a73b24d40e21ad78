import { Rng } from './engine/random.js';

interface Size {
  readonly nodes: number;
  readonly learners: number;
}

/**
 * The size of a seed's cluster. Large ones go by the seed's number instead of by chance, so that any 25 seeds in a row
 * have one of each kind, and cost about the same.
 */
export function drawSize(seed: number): Size {
  switch (seed % 25) {
    case 17:
      return { nodes: 7, learners: 0 };
    case 19:
      return { nodes: 9, learners: 0 };
    case 20:
      return { nodes: 3, learners: new Rng(seed, 'learners').int(8, 12) };
    default:
      return { nodes: drawFewNodes(seed), learners: 0 };
  }
}

/** From 1 to 5. */
export function drawFewNodes(seed: number): number {
  const draw = new Rng(seed, 'plan').stream('nodes').next();
  if (draw < 0.02) return 1;
  if (draw < 0.07) return 2;
  if (draw < 0.5) return 3;
  if (draw < 0.6) return 4;
  return 5;
}
