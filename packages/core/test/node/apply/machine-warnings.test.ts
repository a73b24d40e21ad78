import { createInterface } from 'node:readline';
import { Readable } from 'node:stream';
import { text } from 'node:stream/consumers';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { recordingLogger } from '../../../../../tooling/vitest/recording-logger.ts';
import { clock } from '../support/clock.js';
import { TestCluster, until } from '../support/cluster.js';
import { Counter } from '../support/counter.js';

const reused = /already used this instance/;
const late = /restore\(\) of the state machine resolved while it was still reading/;

function recording() {
  const lines = [];
  const count = (pattern) => lines.filter(({ level, message }) => level === 'warn' && pattern.test(message)).length;
  return { logger: recordingLogger(lines), count };
}

/** Runs a node that adds 40, and restarts it twice with the instances that `machineOf` gives. */
async function restarts(machineOf, { logger, hasSnapshot = false }) {
  await using cluster = new TestCluster(['a'], { snapshotChunkBytes: 4, ...(logger && { logger }) });
  for (let run = 0; run < 3; run++) {
    const node = await cluster.start('a', { stateMachine: machineOf() });
    await node.apply({ add: 40 });
    if (hasSnapshot) await node.snapshot();
    await node.stop();
  }
}

describe('an instance that another node has used', () => {
  it('causes one warning after restarts', async () => {
    const { logger, count } = recording();
    const machine = new Counter();
    await restarts(() => machine, { logger });
    expect(count(reused)).toBe(1);
  });

  it('causes one process warning without a logger', async () => {
    const emitWarning = vi.spyOn(process, 'emitWarning').mockImplementation(() => {});
    onTestFinished(() => emitWarning.mockRestore());
    const machine = new Counter();
    await restarts(() => machine, {});
    expect(emitWarning.mock.calls).toEqual([[expect.stringMatching(reused), 'RaftStateMachineWarning']]);
  });

  it('causes one warning if three running nodes share it', async () => {
    const { logger, count } = recording();
    await using cluster = await TestCluster.start(['a', 'b', 'c'], { logger, stateMachine: new Counter() });
    const { index } = await cluster.node('a').apply({ add: 1 });
    await Promise.all(['b', 'c'].map((id) => cluster.node(id).waitFor(index)));
    expect(count(reused)).toBe(1);
  });

  it('causes none if it is new, persistent, or replaced by a snapshot', async () => {
    const { logger, count } = recording();
    const restored = new Counter();
    const persistent = Object.assign(new Counter(), { lastApplied: () => persistent.seen.at(-1) ?? 0 });
    await restarts(() => new Counter(), { logger });
    await restarts(() => persistent, { logger });
    await restarts(() => restored, { logger, hasSnapshot: true });
    expect([count(reused), persistent.total, restored.total]).toEqual([0, 120, 120]);
  });

  it('causes none if the other node has applied no command to it', async () => {
    const { logger, count } = recording();
    await using cluster = new TestCluster(['a'], { logger, stateMachine: new Counter() });
    const first = await cluster.start('a');
    await first.barrier();
    await first.stop();
    await (await cluster.start('a')).apply({ add: 1 });
    expect(count(reused)).toBe(0);
  });
});

describe('a restore', () => {
  const readers = {
    'listens for lines': (bytes) => void createInterface({ input: Readable.from(bytes) }).on('line', () => {}),
    'does not return its promise': (bytes) => void text(bytes),
    'is asynchronous and awaits nothing': async (bytes) => void text(bytes),
  };

  it.each(Object.entries(readers))('that %s causes one warning at a start', async (_, restore) => {
    const { logger, count } = recording();
    await using cluster = await TestCluster.start(['a'], { logger, snapshotChunkBytes: 16 });
    await cluster.node('a').apply({ add: 1 });
    await cluster.node('a').snapshot();
    await cluster.node('a').stop();
    const node = await cluster.start('a', { stateMachine: Object.assign(new Counter(), { restore }) });
    await vi.waitFor(() => expect(count(late)).toBe(1));
    await node.apply({ add: 1 });
    expect(count(late)).toBe(1);
  });

  it("that does not return its promise causes a warning for the leader's snapshot", async () => {
    const { logger, count } = recording();
    await using cluster = await TestCluster.start(['a', 'b', 'c'], { logger, trailingLogs: 0, trailingBytes: 0 });
    await cluster.node('a').transferLeadership('a');
    cluster.machine('c').restore = readers['does not return its promise'];
    cluster.network.isolate('c');
    await cluster.node('a').apply({ add: 7 });
    await cluster.node('a').snapshot();
    await until(() => cluster.node('a').stats().logEntries === 0);
    cluster.network.heal();
    await until(() => count(late) > 0);
    expect(count(late)).toBe(1);
  });

  it.each([
    ['reads nothing', () => {}],
    ['stops after one chunk', async (bytes) => void (await bytes[Symbol.asyncIterator]().next())],
    ['reads everything', text],
    [
      'leaves a stream that reads ahead',
      async (bytes) => {
        for await (const _ of Readable.from(bytes)) break;
      },
    ],
  ])('that %s causes none', async (_, restore) => {
    const { logger, count } = recording();
    await restarts(() => Object.assign(new Counter(), { restore }), { logger, hasSnapshot: true });
    expect(count(late)).toBe(0);
  });
});

it('an asynchronous nextWakeTime causes one warning', async () => {
  const { logger, count } = recording();
  const stateMachine = Object.assign(new Counter(), { nextWakeTime: async () => 0, onWake() {} });
  await using cluster = await TestCluster.start(['a'], { logger, stateMachine });
  await cluster.node('a').apply({ add: 1 });
  expect(count(/^nextWakeTime\(\)/)).toBe(1);
});

it('a slow digest is logged as a slow call', async () => {
  const lines = [];
  await using cluster = new TestCluster(['a']);
  let spentMs = 0;
  const digest = () => {
    spentMs += 100;
    return 1;
  };
  const slowed = Object.assign(Object.create(clock), { now: () => clock.now() + spentMs });
  const stateMachine = Object.assign(new Counter(), { digest });
  const node = await cluster.start('a', { stateMachine, clock: slowed, logger: recordingLogger(lines) });
  await node.apply({ add: 1 });
  await until(() => lines.some(({ fields }) => fields.kind === 'digest'));
  expect(lines.find(({ fields }) => fields.kind === 'digest').message).toBe('a call of the state machine was slow');
});
