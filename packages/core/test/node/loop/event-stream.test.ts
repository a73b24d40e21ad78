import { Emitter } from '@raft/base/internal';
import { expect, it } from 'vitest';
import { silentLogger } from '../../../src/index.js';

function emitter() {
  const events = new Emitter('a', 'default', () => 0, silentLogger, { current: null });
  return { events, emit: (term: number) => events.emit('leader.lost', { term }) };
}

it('a slow reader of events misses the oldest, and at most 10,000 are buffered', async () => {
  const { events, emit } = emitter();
  const stream = events.stream();
  for (let term = 1; term <= 10_005; term++) emit(term);
  expect(await stream.next()).toMatchObject({ value: { data: { term: 6 } } });
});

it('an event stream that was closed yields no more events', async () => {
  const { events, emit } = emitter();
  const stream = events.stream();
  emit(1);
  await stream.return!();
  emit(2);
  expect(await stream.next()).toEqual({ value: undefined, done: true });
});

it('all readers end when the node closes, after the earlier events', async () => {
  const { events, emit } = emitter();
  const waiting = events.stream();
  const late = events.stream();
  const heard = [waiting.next(), waiting.next(), waiting.next()];
  emit(1);
  events.close();
  expect((await Promise.all(heard)).map(({ done }) => done)).toEqual([false, true, true]);
  expect([await late.next(), await late.next()]).toMatchObject([{ done: false }, { done: true }]);
});
