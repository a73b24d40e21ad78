import { tuningEntries } from '@raft/base/internal';
import { describe, expect, it } from 'vitest';
import { anyValues, spoilEachField, whole } from '../../../../tooling/vitest/spoil.ts';
import { standIn } from '../../../../tooling/vitest/stand-in.ts';
import { defaultTuning, jsonCodec, RaftError, RaftNode } from '../../src/index.js';
import { after, clock, until } from './support/clock.js';
import { addressOf, TestCluster } from './support/cluster.js';
import { Counter } from './support/counter.js';
import { timeoutMs, validCalls } from './support/valid-calls.js';

const tuning = {
  ...{ heartbeatIntervalMs: 100, electionTimeoutMinMs: 500, electionTimeoutMaxMs: 1_000 },
  ...{ applyTimeoutMs: timeoutMs, readTimeoutMs: timeoutMs, membershipTimeoutMs: timeoutMs },
};
const options = { values: anyValues, draws: 1 };

/** Resolves with the error of the call, or with `late` after several of its timeouts. */
async function endOf(call) {
  let timer;
  const late = new Promise((resolve) => {
    timer = clock.setTimer(() => resolve('late'), 10 * timeoutMs);
  });
  const ended = (async () => void (await call()))().catch((error) => error);
  return Promise.race([ended, late]).finally(() => timer.cancel());
}

/** Takes any command, because a state machine that throws stops its node by design. */
class Lenient extends Counter {
  apply(entry) {
    return super.apply({ ...entry, command: { add: 1 } });
  }

  openWatch() {
    return { take: () => ({ events: [] }), close() {} };
  }
}

const failuresOf = ({ nodes }) => [...nodes.values()].flatMap(({ failure }) => failure ?? []);

async function startCluster(ids, running = ids) {
  const cluster = new TestCluster(ids, tuning);
  await Promise.all(running.map((id) => cluster.start(id, { stateMachine: new Lenient() })));
  if (running === ids) await cluster.addAbsent('x');
  await standIn(cluster.network, addressOf('y'));
  return cluster;
}

const mayWaitLong = (given) => given.some((argument) => argument?.timeoutMs > timeoutMs);

/** Errors that the wrong value itself has thrown. */
const isOwn = (error) => error === null || /^a (getter|callback) /.test(error?.message);

it('every method with an argument is among the valid calls', () => {
  const methods = [];
  for (let owner = RaftNode.prototype; owner !== Object.prototype; owner = Object.getPrototypeOf(owner)) {
    for (const [name, { value }] of Object.entries(Object.getOwnPropertyDescriptors(owner))) {
      if (typeof value === 'function' && !/^[^(]*\(\)/.test(String(value))) methods.push(name);
    }
  }
  const testedBelow = ['constructor', 'stop'];
  const notForUsers = [
    ...['applyFrame', 'readFrom', 'deadlineOf', 'indexCall', 'change', 'callLeader', 'checkHealthSoon', 'history'],
    ...[
      'watchCertificate',
      'changeOptions',
      'tellOfConfig',
      'listen',
      'listenerCount',
      'countFailedCalls',
      'failStart',
    ],
  ];
  const tested = Object.keys(validCalls).map((name) => name.split(' ')[0]);
  expect(new Set(methods)).toEqual(new Set([...tested, ...testedBelow, ...notForUsers]));
});

it('after a stop with one wrong option, the node is stopped, or can be', () =>
  spoilEachField(
    [{ graceful: true, timeoutMs, releaseAfterMs: 10 }],
    async (spoil) => {
      const cluster = await TestCluster.start(['a'], tuning);
      const node = await cluster.leader();
      await node.stop(...spoil([{ graceful: true, timeoutMs, releaseAfterMs: 10 }])).catch((error) => {
        expect([error.code, node.state]).toEqual(['RAFT_VALIDATION', 'running']);
      });
      await node.stop();
      expect(node.state).toBe('stopped');
    },
    options,
  ));

it('with one wrong option, a node is not made, does not start, or keeps running', async () => {
  const valid = () => ({
    ...{ clusterId: 'c', peers: [addressOf('a')], adminUrl: 'http://a:1', appUrl: 'http://a:2' },
    ...{ skipEntries: ['99:9'], silentEvents: ['log.appended'], checkReplay: true, autoJoin: true },
    ...{ logger: { debug() {}, info() {}, warn() {}, error() {} }, observer: { happened() {} } },
    ...{ codec: whole(jsonCodec()), resultCodec: whole(jsonCodec()) },
  });
  const check = async (spoil) => {
    await using cluster = new TestCluster(['a'], tuning);
    const node = await cluster.start('a', spoil(valid())).catch(() => null);
    if (node === null) return;
    node.events();
    await endOf(() =>
      node
        .session()
        .apply({ add: 1 })
        .then(() => node.snapshot()),
    );
    expect(node.failure).toBeNull();
  };
  await spoilEachField(valid(), check, options);
});

describe.each([
  ['the leader', () => startCluster(['a', 'b']), (cluster) => cluster.leader()],
  ['a follower', () => startCluster(['a', 'b']), (cluster) => cluster.follower()],
  // Here calls end in timers.
  ['a node without a quorum', () => startCluster(['a', 'b'], ['a']), (cluster) => cluster.node('a')],
])(
  'on %s, one wrong field fails at most its own call, with an error of ours',
  { tags: ['variant'] },
  (_, start, choose) => {
    it.each(Object.entries(validCalls))('%s', async (name, { args, call, then }) => {
      await using cluster = await start();
      const check = async (spoil) => {
        const node = await choose(cluster);
        const given = spoil(args(node));
        const end = await endOf(async () => {
          const result = await (call ? call(node, ...given) : node[name.split(' ')[0]](...given));
          await then?.(result, node, cluster);
        });
        if (end === 'late') expect(mayWaitLong(given), 'the call has not ended').toBe(true);
        else if (end !== undefined && !isOwn(end) && !(end instanceof RaftError && end.code !== 'RAFT_INTERNAL')) {
          throw end;
        }
        // A failed call must not leave a timer behind that fails later.
        if (node.leader === null) await after(timeoutMs);
        expect(failuresOf(cluster)).toEqual([]);
      };
      await spoilEachField(args(await choose(cluster)), check, options);
    });
  },
);

describe('a cluster writes, compacts and catches up from a snapshot', { tags: ['variant'] }, () => {
  const numbers = tuningEntries.filter(([name, { type }]) => type !== 'flag' && !/^(priority|maxVoters)$/.test(name));
  const amounts = numbers.filter(([, { type }]) => type === 'size' || type === 'count').map(([name]) => name);
  const isTiming = (name) => /^(heartbeat|election|leader|maxBatchDelay)/.test(name);
  const having = (names, valueFor) => Object.fromEntries(names.map((name) => [name, valueFor(name)]));
  const others = numbers.map(([name]) => name).filter((name) => !isTiming(name));
  const smallest = amounts.filter((name) => !/^max(Command|Memory|Uncommitted|Pending)|PerSecond/.test(name));

  it.each([
    ['have a fraction', { ...having(others, (name) => (defaultTuning[name] || 1e6) + 0.5), snapshotChunkBytes: 20.5 }],
    ['are below 1', having(smallest, () => 0.5)],
    ['are beyond the safe integers', { ...having(others, () => 1e30), maxMemoryBytes: 1e31, snapshotChunkBytes: 20 }],
  ])('if the numbers of its options %s', async (_, odd) => {
    await using cluster = await TestCluster.start(['a', 'b', 'c'], { ...odd, trailingLogs: 0, trailingBytes: 0 });
    const leader = await cluster.leader();
    const late = await cluster.follower();
    await late.stop();
    const session = leader.session();
    await Promise.all([1, 2, 3].map((add) => session.apply({ add })));
    await after(1_000);
    await leader.snapshot();
    await cluster.start(late.nodeId);
    await until(() => cluster.machine(late.nodeId).total === 6);
    expect([cluster.machine(late.nodeId).restores, failuresOf(cluster)]).toEqual([1, []]);
  });
});
