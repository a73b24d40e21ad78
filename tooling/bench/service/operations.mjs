import { runLoad } from '../lib/load.mjs';

/** @typedef {import('../lib/load.mjs').Load & import('../lib/measure.mjs').Point} ServiceLoad */

/**
 * Times from the call of a write to its event, and not to its response.
 * @param {ServiceLoad} load
 * @param {() => Promise<unknown>} write
 * @param {() => Promise<unknown>} nextEvent
 */
export async function runWatchLoad(load, write, nextEvent) {
  /** @type {Promise<unknown>} */
  let written = Promise.resolve();
  const window = await runLoad({ ...load, clients: 1 }, () => {
    const event = nextEvent();
    written = write();
    return event;
  });
  await written;
  return window;
}

/**
 * @param {ServiceLoad} load @param {import('../../compat/checkout.mjs').Loader} loadModule
 * @param {import('@raft/kv').KvClient} kv @param {import('@raft/kv').KvClient} watcher
 */
export async function runOnMap(load, loadModule, kv, watcher = kv) {
  const value = 'x'.repeat(load.bytes);
  if (load.operation === 'lock' || load.operation === 'election') {
    const { lock } = await loadModule('coordination/index');
    return runLoad(load, async () => (await lock(kv, 'contended')).release());
  }
  if (load.operation === 'get') {
    await kv.set('read', value);
    return runLoad(load, () => kv.get('read'));
  }
  if (load.operation !== 'watch') return runLoad(load, (client) => kv.set(`client-${client}`, value));
  const events = watcher.watch({ key: 'watched', from: (await kv.revision()) + 1 });
  const window = await runWatchLoad(
    load,
    () => kv.set('watched', value),
    () => events.next(),
  );
  await events.return();
  return window;
}
