import { expect, it, onTestFinished, vi } from 'vitest';
import { Dispatcher } from '../../../packages/client/src/dispatcher.ts';
import { settingsOf } from '../../../packages/client/src/options.ts';
import { Client } from '../../../packages/client/src/remote-node.ts';
import { seededRandom } from '../../write-path/draws.mjs';
import { LedgerRun } from '../../write-path/ledger.mjs';
import { brokenRules } from '../../write-path/ledger-rules.mjs';

const time = await vi.hoisted(async () => new (await import('../../write-path/virtual-time.mjs')).VirtualTime());
vi.mock('../../../packages/base/src/time/client-timers.ts', async () =>
  (await import('./time.ts')).clientTimersOf(time.clock),
);
vi.mock('../../../packages/base/src/time/system-clock.ts', async (original) => ({
  ...(await original()),
  systemClock: time.clock,
}));
// The server's time slices.
vi.stubGlobal('performance', { now: time.clock.now });

async function connect(cluster, ids) {
  const endpoints = ids.map((id) => `http://${id}:1`);
  const settings = { ...settingsOf({ endpoints: 'localhost' }), endpoints, isLocal: ids.length === 1 };
  const dispatcher = new Dispatcher(settings, (url, _, events) => cluster.dial(new URL(url).hostname, events));
  dispatcher.router.search();
  while (!dispatcher.isConnected) await cluster.after(10);
  return new Client(dispatcher);
}

const first = Number(process.env.RAFT_LEDGER_SEEDS_FROM ?? 1);
const seeds = Array.from({ length: Number(process.env.RAFT_LEDGER_SEEDS ?? 12) }, (_, i) => first + i);

for (const [i, seed] of seeds.entries()) {
  const tags = i < 2 || process.env.RAFT_LEDGER_SEEDS !== undefined ? [] : ['variant'];
  it(`every outcome agrees with the ledger, on seed ${seed}`, { tags }, async () => {
    // The client's delays have jitter.
    const { random } = Math;
    Math.random = seededRandom(seed);
    onTestFinished(() => {
      Math.random = random;
    });
    const run = new LedgerRun(seed, time.clock, connect);
    const broken = await time.run(() => run.run());
    expect(broken.slice(0, 5), run.story.join('\n')).toEqual([]);
    expect(run.calls.some(({ code }) => code === 'ok')).toBe(true);
  });
}

const call = (n, more) => ({
  n,
  kind: 'node',
  target: seeds,
  timeoutMs: 1_000,
  code: 'ok',
  value: n + 1,
  tookMs: 1,
  ...more,
});

it.each([
  [/applied twice/, [call(0)], [0, 0]],
  [/is at place undefined/, [call(0)], []],
  [/is applied after RAFT_OVERLOADED/, [call(0, { code: 'RAFT_OVERLOADED' })], [0]],
  [/overtaken/, [call(0, { value: 2 }), call(1, { value: 1 })], [1, 0]],
  [/still pending/, [call(0, { code: null })], []],
  [/took 9000 of 1000 ms/, [call(0, { tookMs: 9_000 })], [0]],
])('the rules of the ledger notice %s', (named, calls, ledger) => {
  expect(brokenRules(calls, ledger, 0)).toEqual([expect.stringMatching(named)]);
});
