import { expect, it } from 'vitest';
import { unlessDisturbed } from '../../src/state-machine/slow-start.js';

it('gives up on a stream that waits for an event which it has missed', async () => {
  expect(await unlessDisturbed(() => new Promise(() => {}))).toBeUndefined();
}, 60_000);
