import { RaftError } from '@raft/core';
import { KvClient } from '@raft/kv';
import { KvCluster } from '../../../../tooling/vitest/kv-cluster.ts';
import { clock } from '../../../../tooling/vitest/virtual-clock.ts';
import { queue } from '../../src/index.ts';

/** One member with few timers, so that a long virtual time costs little, and its queue `q`. */
export async function alone(options = {}) {
  const timing = { heartbeatIntervalMs: 10_000, electionTimeoutMinMs: 50_000, electionTimeoutMaxMs: 100_000 };
  const cluster = await KvCluster.start(['a'], timing);
  const kv = cluster.kv();
  const dispose = () => cluster[Symbol.asyncDispose]();
  return { cluster, kv, machines: cluster.machines, jobs: queue(kv, 'q', options), [Symbol.asyncDispose]: dispose };
}

/** Takes and acknowledges `count` jobs, and returns their values. */
export async function drain(jobs, count) {
  const values = [];
  while (values.length < count) {
    const job = await jobs.take();
    if (await job.ack()) values.push(job.value);
  }
  return values;
}

export const quiet = { onError() {} };
export const never = () => new Promise(() => {});
export const outcomeOf = (call) => call.catch((error) => error);
export const reasonOf = (call) => call.catch(({ details }) => details.reason);

/** A handler that gives up when its signal aborts. */
export const untilAborted = ({ signal }) =>
  new Promise((_, reject) => signal.addEventListener('abort', () => reject(signal.reason)));

/** A client of the lone member that can stop gracefully, or vanish as a killed process does. */
export function mortalKv({ cluster }) {
  const node = cluster.nodes.get('a');
  let isAlive = true;
  const call =
    (name) =>
    (...args) =>
      isAlive ? node[name](...args) : never();
  const kv = new KvClient({ apply: call('apply'), read: call('read'), watch: node.watch.bind(node) }, { clock });
  const kill = () => {
    isAlive = false;
    kv.holdings.end(new RaftError('RAFT_STOPPED', 'killed'));
  };
  const stop = async (timeoutMs = 100) => {
    await kv.holdings.windDown(new RaftError('RAFT_STOPPED', 'stopped'), clock, { timeoutMs });
    kill();
  };
  return { kv, kill, stop };
}

/** Tells the monitors of an uncaught exception, as Node.js does before it calls a service's own listener. */
export const reportUncaught = () => process.emit('uncaughtExceptionMonitor', new Error('crash'));

/** Acts as a worker of the queue `q` of a `LoneMap`, which has no watches. */
export function stepsOn({ kv }) {
  const send = (...steps) => kv.txn({ then: steps.map((step) => ({ type: 'queue', queue: 'q', ...step })) });
  /** Claims jobs, ends each delivery with the step `ending`, and returns their values. */
  async function deliver(ending, count = 1) {
    const claim = { action: 'claim', count, ttlMs: 30_000, worker: 'w', waiter: 'w' };
    const { results, index: token } = await send(claim, { action: 'wait', waiter: 'w', count: 0 });
    await send(...results[0].jobs.map(({ id }) => ({ id, token, ...ending })));
    return results[0].jobs.map(({ value }) => value);
  }
  return { deliver };
}
