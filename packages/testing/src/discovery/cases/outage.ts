import assert from 'node:assert/strict';
import { settlesWithin } from '@raft/base/internal';
import type { Discovery } from '@raft/core';
import { eventually, mustSettle } from '../../kit/waiting.js';
import type { TestRegistry } from '../test-registry.js';
import { type Case, ids, node } from './case.js';

/** How long a watch is observed during an outage. */
const observationMs = 1_000;

/** The result of a call during an outage; undefined if it reports the outage. */
async function attempt<T>(
  { patienceMs }: TestRegistry,
  method: string,
  call: Promise<T>,
): Promise<{ readonly value: T } | undefined> {
  const rule = `${method} must report an outage with RAFT_DISCOVERY_UNAVAILABLE`;
  const [result] = await mustSettle(patienceMs, Promise.allSettled([call]), rule);
  if (result.status === 'fulfilled') return result;
  assert.ok(result.reason?.code === 'RAFT_DISCOVERY_UNAVAILABLE', `${rule}, not with ${result.reason}`);
  return undefined;
}

/** Repeats a call after an outage, as a node does. */
function retry({ patienceMs }: TestRegistry, method: string, call: () => Promise<unknown>): Promise<void> {
  const succeeds = async (): Promise<boolean> => (await Promise.allSettled([call()]))[0].status === 'fulfilled';
  return eventually(patienceMs, succeeds, `${method} must work again after an outage`);
}

function lists({ patienceMs }: TestRegistry, reader: Discovery, id: string): Promise<void> {
  const isListed = async (): Promise<boolean> => ids(await reader.getNodes().catch(() => [])).includes(id);
  return eventually(patienceMs, isListed, 'a node whose register has resolved must be listed after an outage');
}

export const outageCases: readonly Case[] = [
  {
    name: 'never passes an outage off as an empty registry',
    needs: 'outage',
    async run(start, registry) {
      const b = await start();
      const a = await registry.add(node('a'));
      await a.bootstrapRecord?.write('a-cluster');
      await registry.duringOutage(async () => {
        const list = await attempt(registry, 'getNodes', b.getNodes());
        if (list !== undefined && b.describe?.().incomplete === undefined) {
          assert.deepEqual(
            ids(list.value),
            ['a'],
            'getNodes must reject: with a partial list, new nodes can form a second cluster',
          );
        }
        if (b.bootstrapRecord === undefined) return;
        const record = await attempt(registry, 'bootstrapRecord.read', b.bootstrapRecord.read());
        assert.ok(record?.value !== null, 'bootstrapRecord.read must reject: null allows a second cluster');
      });
      await lists(registry, b, 'a');
    },
  },
  {
    name: 'can repeat a start and a registration that an outage has failed',
    needs: 'outage',
    async run(start, registry) {
      const a = await start();
      const b = registry.create();
      const registers = registry.options.capabilities?.register !== false;
      const [registered, started] = await registry.duringOutage(() =>
        Promise.all([
          registers && attempt(registry, 'register', a.register(node('a'))),
          attempt(registry, 'start', b.start()),
        ]),
      );
      if (!registered) await retry(registry, 'register', () => a.register(node('a')));
      if (!started) await retry(registry, 'start', () => b.start());
      await lists(registry, b, 'a');
    },
  },
  {
    name: 'has a watch that reports no removal for an outage, and then continues or ends',
    needs: 'outage',
    async run(start, registry) {
      await registry.add(node('a'));
      const c = await start();
      const watch = registry.watch(await start());
      await watch.next('added', 'a');
      // A node begins a new watch if one ends or fails.
      const outcome = Promise.allSettled([watch.readUntil((change) => change.node.id === 'c')]);
      await registry.duringOutage(async () => {
        await settlesWithin(observationMs, outcome);
        assert.ok(!watch.seen.includes('removed a'), 'the watch reported a registered node as removed');
      });
      await retry(registry, 'register', () => c.register(node('c', 7_001)));
      await mustSettle(registry.patienceMs, outcome, 'a watch that stays open must report the changes after an outage');
    },
  },
];
