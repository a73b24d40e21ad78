/** Setups of a definition beside the map of `joinCluster`: its timers, its events, and its calls from another process. */
import { loaderOf } from '../../compat/checkout.mjs';
import { changesOf, idOf, visitsOf } from '../records/record.mjs';
import { definitionOf, fillStore, inDefinition, inMap } from '../records/stores.mjs';
import { deliveries, loneOptions } from './parts.mjs';
import { redisAt } from './stores.mjs';

/** @typedef {import('./parts.mjs').Plan} Plan */

const bytes = 256;
/** Callers wait above this many, so that no window leaves the work of its timers behind. */
const maxPendingTimers = 500;

/** @param {Plan} plan @param {number} [adminPort] */
async function filledMember(plan, adminPort) {
  const { joinCluster } = await loaderOf(plan.root)('node/index');
  const machines = { registry: await definitionOf(plan.root) };
  const { registry } = (await joinCluster({ ...loneOptions(plan, adminPort), machines })).machines;
  await fillStore(inDefinition(registry), plan.records, bytes);
  return registry;
}

/** @param {Plan} plan */
async function connectionTo({ root, url }) {
  const load = loaderOf(root);
  const [{ connect }, { KvClient }] = await Promise.all([load('client/index'), load('kv/index')]);
  const connection = await connect({ endpoints: url });
  const registry = /** @type {import('../records/stores.mjs').Registry} */ (connection.machine('registry'));
  return { registry, kv: new KvClient(connection) };
}

/** @param {Plan} plan @param {import('../records/stores.mjs').RecordStore} store */
function putsOn({ records }, store) {
  const next = changesOf(records);
  return () => store.put(next(bytes));
}

/** @satisfies {Record<string, import('./parts.mjs').Setup>} */
export const definitions = {
  /** A member for callers in other processes. */
  memberWithRecords: async (plan) => void (await filledMember(plan, plan.port)),

  machineClient: async (plan) => putsOn(plan, inDefinition((await connectionTo(plan)).registry)),

  async recordsClient(plan) {
    const store = inMap((await connectionTo(plan)).kv);
    await fillStore(store, plan.records, bytes);
    return putsOn(plan, store);
  },

  async revision(plan) {
    const [registry, next] = [await filledMember(plan), visitsOf(plan.records)];
    return () => registry.apply('revise', idOf(next()));
  },

  async timers(plan) {
    const [registry, next] = [await filledMember(plan), visitsOf(plan.records)];
    return async () => {
      let { value: pending } = await registry.apply('reviseWithTimer', idOf(next()));
      while (pending > maxPendingTimers) ({ value: pending } = await registry.read('pendingTimers'));
    };
  },

  /** An operation ends when a watcher with its own connection has the command's event. */
  async events(plan) {
    const [{ registry }, { kv }, next] = [await connectionTo(plan), await connectionTo(plan), visitsOf(plan.records)];
    const { operation, receive } = deliveries((value) =>
      registry.apply('reviseWithEvent', { id: idOf(next()), value }),
    );
    const batches = kv.watchBatches({ prefix: 'events/', from: (await kv.revision()) + 1 });
    void (async () => {
      for await (const { events } of batches) for (const { value } of events) receive(value);
    })();
    return operation;
  },

  /** The same with a counter and a stream, in one transaction. */
  async redisEvents(plan) {
    const [writer, reader, next] = [await redisAt(plan), await redisAt(plan), visitsOf(plan.records)];
    const { operation, receive } = deliveries((text) =>
      writer.multi().hIncrBy(idOf(next()), 'version', 1).xAdd('events', '*', { text }).exec(),
    );
    void (async () => {
      for (let id = '0'; ;) {
        const [{ messages }] = await reader.xRead({ key: 'events', id }, { BLOCK: 0 });
        for (const { message } of messages) receive(message.text);
        id = messages.at(-1).id;
      }
    })();
    return operation;
  },
};
