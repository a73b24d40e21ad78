import { RaftError } from '@raft/core';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { askUntilQuorum } from '../src/connection/first-with-quorum.js';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

const refused = new RaftError('RAFT_CONNECTION_FAILED', 'refused');

/** An endpoint is `quorum`, `alone` or `refused`, and how long it takes to say so. */
async function ask(...endpoints: string[]) {
  const cancelled = [];
  const began = Date.now();
  const reach = async (url, signal) => {
    const [kind, delayMs] = url.split(' ');
    signal.addEventListener('abort', () => cancelled.push(url));
    await new Promise((resolve) => setTimeout(resolve, Number(delayMs)));
    if (kind === 'refused') throw refused;
    return { kind, status: { cluster: { hasQuorum: kind === 'quorum' } } };
  };
  const asking = askUntilQuorum(endpoints, reach).then((outcomes) => ({
    outcomes: outcomes.map((outcome) => outcome && (outcome.kind ?? outcome.message)),
    tookMs: Date.now() - began,
  }));
  await vi.runAllTimersAsync();
  return { ...(await asking), cancelled };
}

it('a prompt first endpoint is the only one that is asked', async () => {
  expect(await ask('quorum 400', 'quorum 1')).toEqual({ outcomes: ['quorum'], tookMs: 400, cancelled: [] });
});

it('each vanished host costs 500 ms, and its request is cancelled', async () => {
  expect(await ask('refused 10000', 'refused 9000', 'quorum 10')).toEqual({
    outcomes: [null, null, 'quorum'],
    tookMs: 1_010,
    cancelled: ['refused 10000', 'refused 9000'],
  });
});

it('a slow node with a quorum is preferred to a quick one without', async () => {
  expect(await ask('quorum 3000', 'alone 10', 'refused 10')).toMatchObject({
    outcomes: ['quorum', 'alone', 'refused'],
  });
});

it('a node without a quorum is used 3 s after the last endpoint was asked', async () => {
  expect(await ask('alone 10', 'refused 10000', 'refused 10000')).toMatchObject({
    outcomes: ['alone', null, null],
    tookMs: 3_510,
  });
});

it('the only node that responds gets all the time that it needs', async () => {
  expect(await ask('quorum 9000', 'refused 10')).toMatchObject({ outcomes: ['quorum', 'refused'], tookMs: 9_000 });
});
