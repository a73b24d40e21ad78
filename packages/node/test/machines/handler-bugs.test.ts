import { CommandRejected } from '@raft/core';
import { defineStateMachine } from '@raft/state-machine';
import { describe, expect, it, vi } from 'vitest';
import { inVirtualTime, sleep } from '../pairs/world.ts';
import { DeployedCluster } from '../support/deployed-cluster.ts';

function centsOf(_state, text) {
  return BigInt(text);
}
const shop = defineStateMachine({
  initial: {},
  commands: {
    pay: centsOf,
    refuse(_state, isPlain) {
      throw isPlain ? new Error('sold out') : new CommandRejected('sold out');
    },
  },
  queries: { price: centsOf },
});

async function started(form, definition = shop) {
  const error = vi.fn();
  const logger = { trace() {}, debug() {}, info() {}, warn() {}, error, child: () => logger };
  const cluster = new DeployedCluster(1, form);
  await cluster.join(0, definition, { logger });
  return Object.assign(cluster, { logger, lines: error.mock.calls });
}

describe.each(['machines', 'stateMachine'])('with %s', (form) => {
  it.each([
    ['apply', 'command', 'pay'],
    ['read', 'query', 'price'],
  ])('a bug in a handler of %s leaves its stack in the log, without the payload', (method, kind, type) =>
    inVirtualTime(async () => {
      await using cluster = await started(form);
      await expect(cluster.at(0)[method](type, 'secret\n    at secret')).rejects.toThrow('secret');
      const stack = expect.stringMatching(/^SyntaxError\n(.*\n)?.*centsOf .*handler-bugs.test.ts:\d+/);
      expect(cluster.lines).toEqual([[expect.objectContaining({ kind, type, stack }), expect.stringContaining(type)]]);
      expect(JSON.stringify(cluster.lines)).not.toContain('secret');
    }),
  );

  it('a handler that gets no tx before the end of an upgrade is not logged as a bug', () =>
    inVirtualTime(async () => {
      const timed = defineStateMachine({
        initial: {},
        commands: { repeat: (_state, _payload, _entry, tx) => tx.after(1_000, 'repeat') },
      });
      const inFirstEdition = () => {
        const parts = timed.create();
        delete parts.stateMachine.raftHooks.editions;
        return parts;
      };
      await using cluster = await started(form, { ...timed, create: inFirstEdition });
      await expect(cluster.at(0).apply('repeat')).rejects.toThrow('needs a newer release');
      expect(cluster.lines).toEqual([]);
    }));

  it('an intended rejection and a replay log nothing', () =>
    inVirtualTime(async () => {
      await using cluster = await started(form);
      for (const isPlain of [true, false])
        await expect(cluster.at(0).apply('refuse', isPlain)).rejects.toThrow('sold out');
      expect(cluster.lines).toEqual([]);
      await expect(cluster.at(0).apply('pay', 'x')).rejects.toThrow('BigInt');
      await cluster.kill(0);
      await cluster.join(0, shop, { logger: cluster.logger });
      expect(cluster.nodes[0].stats().replayedFailedOps).toBe(3);
      expect(cluster.lines).toHaveLength(1);
    }));
});

it('bugs are logged at most ten times in ten seconds', () =>
  inVirtualTime(async () => {
    await using cluster = await started('machines');
    const fail = () => Promise.allSettled(Array.from({ length: 30 }, () => cluster.at(0).apply('pay', 'x')));
    await fail();
    expect(cluster.lines).toHaveLength(10);
    await sleep(10_000);
    await fail();
    expect(cluster.lines).toHaveLength(20);
  }));
