import { expect, it, vi } from 'vitest';
import { Driver } from '../../../src/node/loop/driver.js';

/** A driver whose replica has one message to send and entries to apply, over a transport that sends later. */
function setUp(leadership: object | null) {
  const steps: string[] = [];
  const later: (() => void)[] = [];
  const effects = { messages: [{ to: 'b', message: {} }], write: null, events: [], applyTo: 5, again: false };
  const replica = { leadership, commit: 4, deadline: 1, writes: {}, receive: () => {}, drain: () => effects };
  const transport = {
    send: () => {},
    flush: (done: () => void) => later.push(() => steps.push('sent'), done),
  };
  const clock = { now: () => 0, wallNow: () => 0, defer: (run: () => void) => later.push(run), setTimer: () => null };
  const applyTo = (index: number) => index > 0 && steps.push(`applied ${index}`);
  const hooks = {
    feed: () => {},
    installing: () => null,
    applyTo,
    carryOut: (_effects: unknown, index: number) => applyTo(index),
  };
  const driver = new Driver(replica, { write: () => new Promise(() => {}) }, transport, clock, hooks);
  const finish = (): string[] => {
    while (later.length > 0) later.shift()!();
    return steps;
  };
  return { driver, replica, transport, steps, finish };
}

it('a follower sends its pending messages before it applies committed entries', () => {
  const { driver, finish } = setUp(null);
  driver.wake();
  expect(finish()).toEqual(['sent', 'applied 5']);
});

it('after starting a disk write, a follower checks for further work only if more entries are ready to be applied', () => {
  const { driver, replica, finish } = setUp(null);
  driver.wake();
  finish();
  const flushesFor = (applyTo: number): number => {
    const effects = { messages: [], write: null, events: [], applyTo };
    replica.drain = vi.fn(() => effects).mockReturnValueOnce({ ...effects, write: {} });
    driver.wake();
    finish();
    return replica.drain.mock.calls.length;
  };
  expect(flushesFor(5)).toBe(1);
  expect(flushesFor(6)).toBe(2);
});

it('a leader applies an entry immediately when it receives the append response that commits the entry', () => {
  const { driver, steps } = setUp({});
  driver.receive({}, { type: 'appendResponse', accepted: true, index: 4 });
  expect(steps).toEqual([]);
  driver.receive({}, { type: 'appendResponse', accepted: true, index: 5 });
  expect(steps).toEqual(['applied 5']);
});

it.each([
  ['a lone entry', { commit: 4, prevIndex: 4, blocks: [{ lastIndex: 5 }] }, true],
  ['several entries', { commit: 4, prevIndex: 4, blocks: [{ lastIndex: 6 }] }, false],
  ['an entry behind uncommitted ones', { commit: 3, prevIndex: 4, blocks: [{ lastIndex: 5 }] }, false],
])(
  'a follower processes an append immediately only if it has a single entry and all earlier entries are committed: %s',
  (_, request, isAtOnce) => {
    const { driver, replica } = setUp(null);
    const drain = vi.spyOn(replica, 'drain');
    driver.receive({}, { type: 'appendRequest', ...request });
    expect(drain).toHaveBeenCalledTimes(Number(isAtOnce));
  },
);

it('a message that arrives during a send waits for the next flush', () => {
  const { driver, transport, steps, finish } = setUp({});
  const response = { type: 'appendResponse', accepted: true, index: 5 };
  vi.spyOn(transport, 'send').mockImplementationOnce(() => driver.receive({}, response));
  driver.receive({}, response);
  expect(steps).toEqual(['applied 5']);
  expect(finish().filter((step) => step === 'applied 5')).toHaveLength(2);
});

it('a leader processes commands submitted right after a commit as one immediate batch, at most once per event-loop iteration', async () => {
  const { driver, replica, finish } = setUp({});
  const drain = vi.spyOn(replica, 'drain');
  const flushesForCommit = async (): Promise<number> => {
    drain.mockClear();
    driver.receive({}, { type: 'appendResponse', accepted: true, index: 5 });
    for (let caller = 0; caller < 10; caller++) await Promise.resolve().then(driver.wake);
    await new Promise(setImmediate);
    return drain.mock.calls.length;
  };
  expect(await flushesForCommit()).toBe(2);
  expect(await flushesForCommit()).toBe(1);
  finish();
  expect(await flushesForCommit()).toBe(2);
});
