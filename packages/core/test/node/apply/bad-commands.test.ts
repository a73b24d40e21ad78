import { describe, expect, it } from 'vitest';
import { CommandRejected, silentLogger } from '../../../src/index.js';
import { after, until } from '../support/clock.js';
import { TestCluster } from '../support/cluster.js';
import { Counter } from '../support/counter.js';

const counter = (overrides) => Object.assign(new Counter(), overrides);

describe('validate', () => {
  it.each([
    [({ at }) => at.toJSON(), 'toJSON is not a function'],
    [() => false, 'returned false'],
    [() => Promise.reject(new Error('late')), 'must be synchronous'],
  ])('gets the decoded command, and keeps an invalid one out of the log: %#', async (validate, message) => {
    await using cluster = await TestCluster.start(['a'], { stateMachine: counter({ validate }) });
    const node = cluster.node('a');
    const index = await node.barrier();
    for (const options of [{}, { session: { id: 's', sequence: 1 } }]) {
      const expected = {
        code: 'RAFT_INVALID_COMMAND',
        indeterminate: false,
        message: expect.stringContaining(message),
      };
      await expect(node.apply({ add: 1, at: new URL('http://a') }, options)).rejects.toMatchObject(expected);
    }
    expect(await node.barrier()).toBe(index + 1);
  });
});

it('a command that stops every node is skipped once all nodes list it in skipEntries', async () => {
  await using cluster = await TestCluster.start(['a', 'b']);
  const restart = async (options) => {
    await Promise.all(cluster.ids.map((id) => cluster.node(id).stop({ graceful: false })));
    await Promise.all(cluster.ids.map((id) => cluster.start(id, options)));
  };
  const hasFailed = () => cluster.ids.some((id) => cluster.node(id).state === 'failed');
  const leader = await cluster.leader();
  await leader.applyMany([{ add: 1 }, { add: 13 }, { add: 2 }]);
  await until(hasFailed);
  const [, entry, index] = /add '((\d+):\d+)' to skipEntries/.exec(leader.failure.message);
  await restart({ skipEntries: [`${index}:99`] });
  await until(hasFailed);
  await restart({ skipEntries: [entry] });
  for (const id of cluster.ids) {
    expect((await cluster.node(id).read('total')).value).toBe(3);
    await cluster.node(id).snapshot();
  }
  await restart({});
  expect((await cluster.node('b').apply({ add: 4 })).value).toBe(7);
  expect(() => cluster.make('c', { skipEntries: [index] })).toThrow('INDEX:TERM');
});

describe('a quiet cluster whose members run different code', () => {
  async function errorsAfter(ofA, ofOthers) {
    const errors = [];
    const logger = { ...silentLogger, error: (_, message) => errors.push(message), child: () => logger };
    await using cluster = new TestCluster(['a', 'b', 'c'], { logger });
    await Promise.all(
      cluster.ids.map((id) => cluster.start(id, { stateMachine: counter(id === 'a' ? ofA : ofOthers) })),
    );
    await cluster.node('b').applyMany([{ add: 1 }, { add: 2 }]);
    await cluster.node('b').barrier();
    await after(3_000);
    return { errors, states: cluster.ids.map((id) => cluster.node(id).state) };
  }
  const first = (outcome) => ({ apply: ({ command }) => (command.add === 1 ? outcome() : 0) });
  const reject = (message) => () => {
    throw new CommandRejected(message);
  };

  it.each([
    ['a rejection and a result', reject('unknown'), () => undefined],
    ['BigInts', () => ({ balance: 1n }), () => ({ balance: 2n })],
    ['maps', () => new Map([['a', 1]]), () => new Map([['a', 1.5]])],
    ['asynchronous results', async () => 'yes', async () => 'no'],
  ])('logs within seconds that %s differ', async (_, ofA, ofOthers) => {
    const { errors, states } = await errorsAfter(first(ofA), first(ofOthers));
    expect(errors).toContainEqual(expect.stringContaining('had another outcome'));
    expect(states).toEqual(['running', 'running', 'running']);
  });

  it('logs nothing for rejections that differ only in their text, or for a result with a cycle', async () => {
    expect((await errorsAfter(first(reject('old')), first(reject('new')))).errors).toEqual([]);
    const cycle = [];
    cycle.push(cycle);
    expect(
      (
        await errorsAfter(
          first(() => cycle),
          first(() => cycle),
        )
      ).errors,
    ).toEqual([]);
  });

  it('changes its digest in two deploys, of which the first has none', async () => {
    const withDigest = (prefix) => ({
      stateMachine: counter(
        prefix && {
          digest(this: Counter) {
            return `${prefix}${this.total}`;
          },
        },
      ),
    });
    await using cluster = new TestCluster(['a', 'b', 'c']);
    await Promise.all(cluster.ids.map((id) => cluster.start(id, withDigest('old'))));
    for (const prefix of [null, 'new']) {
      for (const id of cluster.ids) {
        await cluster.node(id).applyMany(Array(150).fill({ add: 1 }));
        await cluster.node(id).stop();
        await cluster.start(id, withDigest(prefix));
        await after(3_000);
      }
    }
    for (const id of cluster.ids) expect((await cluster.node(id).read('total')).value).toBe(900);
  });

  it('stops the member whose digest differs', async () => {
    expect((await errorsAfter({ digest: () => 1 }, { digest: () => 2 })).states).toEqual([
      'failed',
      'running',
      'running',
    ]);
  });
});
