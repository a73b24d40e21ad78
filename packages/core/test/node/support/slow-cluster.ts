import { onTestFinished } from 'vitest';
import { block, dropTimers } from '../../../../../tooling/vitest/virtual-clock.ts';
import { defaultTuning, memoryStorage, silentLogger } from '../../../src/index.js';
import { after, clock } from './clock.js';
import { TestCluster } from './cluster.js';

export const never = 1e9;
const { heartbeatIntervalMs, electionTimeoutMinMs, electionTimeoutMaxMs } = defaultTuning;

/**
 * Nodes with the default timing, of which `a` is the leader. A request's `ms` is its time, for all members or by id, and its
 * `blocksMs` blocks the event loop. `hooks` are awaited in the other methods, and `syncMs` slows the disks.
 */
export async function slowCluster(ids = 'abc', options = {}) {
  const cluster = new TestCluster([...ids], {
    heartbeatIntervalMs,
    electionTimeoutMinMs,
    electionTimeoutMaxMs,
    ...options,
  });
  const lines = [];
  const hooks = { snapshot: null, stream: null, restore: null };
  const syncMs = {};
  const start = (id: string, overrides = {}) => {
    const spend = ({ ms = 0, leaderMs = 0, blocksMs = 0 }) => {
      block(blocksMs);
      const own = cluster.node(id).isLeader && leaderMs > 0 ? leaderMs : typeof ms === 'object' ? ms[id] : ms;
      return own > 0 ? after(own) : undefined;
    };
    async function* stream() {
      yield Buffer.from('state');
      await hooks.stream?.(id);
    }
    const stateMachine = {
      apply: ({ command }) => spend(command),
      query: spend,
      snapshot: async () => Promise.resolve(hooks.snapshot?.(id)).then(stream),
      async restore(chunks) {
        for await (const _ of chunks) await hooks.restore?.(id);
      },
    };
    const keep = (fields, message) => void lines.push({ id, message, ...fields });
    const logger = { ...silentLogger, warn: keep, error: keep, child: () => logger };
    if (!cluster.storages.has(id)) {
      cluster.storages.set(
        id,
        slowed(memoryStorage(), () => syncMs[id] ?? 0),
      );
    }
    return cluster.start(id, { stateMachine, logger, ...overrides });
  };
  onTestFinished(async () => {
    // The stop of a stuck node ends only at its deadline.
    await Promise.allSettled([...cluster.nodes.values()].map((node) => node.stop({ graceful: false })));
    dropTimers();
  });
  await Promise.all([...ids].map((id) => start(id)));
  await cluster.leader();
  await after(500);
  await cluster.node('a').transferLeadership('a');
  await after(500);
  /** The checks that are not healthy, by name. */
  const findings = async (id = 'a') => {
    const { checks } = await cluster.node(id).healthCheck();
    return Object.fromEntries(checks.filter(({ level }) => level !== 'healthy').map((check) => [check.name, check]));
  };
  return { ...Object.fromEntries(cluster.nodes), cluster, start, lines, hooks, syncMs, findings };
}

function slowed(storage, delayMs: () => number) {
  const batch = storage.batch.bind(storage);
  storage.batch = async (operations, options) => {
    await batch(operations, options);
    if (options?.sync && delayMs() > 0) await after(delayMs());
  };
  return storage;
}

/** Calls `step` again whenever it has ended, for this long. */
export async function repeatFor(ms: number, step: () => Promise<unknown>): Promise<void> {
  for (const until = clock.now() + ms; clock.now() < until;) await step();
}
