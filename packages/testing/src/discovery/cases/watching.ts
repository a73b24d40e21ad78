import assert from 'node:assert/strict';
import { type Case, node } from './case.js';

export const watchCases: readonly Case[] = [
  {
    name: 'begins every watch with the nodes already registered',
    async run(start, registry) {
      await registry.add(node('a'));
      const b = await start();
      await b.getNodes();
      for (const _ of ['the first watch', 'a later one']) {
        assert.equal((await registry.watch(b).next('added', 'a')).port, 7_000);
      }
    },
  },
  {
    name: 'reports nodes that are added, updated, removed and added again, in that order',
    async run(start, registry) {
      const a = await start();
      const watch = registry.watch(await start());
      const added = watch.next('added', 'a');
      await a.register(node('a', 7_001));
      assert.equal((await added).port, 7_001);
      const updated = watch.next('updated', 'a');
      await a.register(node('a', 7_002));
      assert.equal((await updated).port, 7_002);
      const removed = watch.next('removed', 'a');
      await a.unregister();
      await removed;
      const back = watch.next('added', 'a');
      await a.register(node('a', 7_002));
      await back;
    },
  },
  {
    name: 'reports a new address to every watch, also if none is being read at that moment',
    async run(start, registry) {
      const a = await registry.add(node('a'));
      const b = await start();
      const watches = [registry.watch(b), registry.watch(b)];
      for (const watch of watches) await watch.next('added', 'a');
      // An external registry may choose the host itself.
      const field = registry.options.capabilities?.register === false ? 'port' : 'address';
      const moved = field === 'port' ? node('a', 7_001) : { ...node('a'), address: '127.0.0.2' };
      await a.register(moved);
      const updates = await Promise.all(watches.map((watch) => watch.next('updated', 'a')));
      for (const update of updates) assert.equal(update[field], moved[field]);
    },
  },
  {
    name: 'reports metadata, and its replacement',
    needs: 'metadata',
    async run(start, registry) {
      const a = await registry.add({ ...node('a'), metadata: { zone: 'one' } });
      const watch = registry.watch(await start());
      assert.deepEqual((await watch.next('added', 'a')).metadata, { zone: 'one' });
      const updated = watch.next('updated', 'a');
      const metadata = { cluster: 'Shop-1.eu' };
      await a.register({ ...node('a'), metadata });
      assert.deepEqual((await updated).metadata, metadata);
    },
  },
  {
    name: 'does not report a node to itself',
    async run(start, registry) {
      const a = await start();
      await a.register(node('a'));
      const watch = registry.watch(a);
      const other = watch.next('added', 'b');
      await registry.add(node('b'));
      await other;
      assert.ok(!watch.seen.includes('added a'), "the watch reported the instance's own registration");
    },
  },
  {
    name: 'ends a watch whose signal aborts, and the others continue',
    async run(start, registry) {
      const b = await start();
      const controller = new AbortController();
      const aborted = registry.watch(b, controller.signal).ends('when its signal aborts');
      const other = registry.watch(b).next('added', 'a');
      controller.abort();
      await aborted;
      await registry.watch(b, controller.signal).ends('if its signal has aborted before');
      await registry.add(node('a'));
      await other;
    },
  },
  {
    name: 'ends a watch that is waiting for a change, on a signal and on stop',
    async run(start, registry) {
      await registry.add(node('a'));
      const b = await start();
      const controller = new AbortController();
      for (const [watch, end, when] of [
        [registry.watch(b, controller.signal), () => controller.abort(), 'when its signal aborts'],
        [registry.watch(b), () => b.stop(), 'on stop'],
      ] as const) {
        await watch.next('added', 'a');
        const ended = watch.ends(when);
        // Gives the watch the time to begin its wait.
        await b.getNodes();
        await Promise.all([end(), ended]);
      }
    },
  },
  {
    name: 'ends every watch when it stops',
    async run(start, registry) {
      const a = await start();
      await Promise.all([registry.watch(a).ends('on stop'), registry.watch(a).ends('on stop'), a.stop()]);
    },
  },
];
