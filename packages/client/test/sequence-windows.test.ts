import { SequenceWindow } from '@raft/base/helpers';
import { expect, it } from 'vitest';
import { drawBelow, seededRandom } from '../../../tooling/vitest/random.ts';
import { Session } from '../src/session.ts';

it.each([1, 2, 3])("a client numbers and acknowledges commands as a node's session does, on seed %i", (seed) => {
  const random = seededRandom(seed);
  const ofClient = new Session();
  const ofNode = new SequenceWindow(1);
  const pending: number[] = [];
  for (let step = 0; step < 6_000; step++) {
    if (pending.length === 0 || random() < 0.5) {
      pending.push(ofNode.take());
      expect(ofClient.take()).toBe(pending.at(-1));
    } else {
      const [sequence] = pending.splice(drawBelow(random, pending.length), 1);
      const isKnown = random() < 0.99;
      for (const window of [ofClient, ofNode]) window.ended(sequence, isKnown);
    }
    expect(ofClient.acknowledged).toBe(ofNode.acknowledged);
  }
  expect(ofNode.acknowledged).toBeGreaterThan(1_000);
});
