import { json } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import { defineBank } from './bank.mjs';

/** A state machine that is a class. Golden stores hold its commands and state, so add to it and change nothing. */
class Guests {
  /** @type {string[]} */
  #names = [];

  /** @param {import('@raft/core').AppliedEntry<string>} entry */
  apply({ command }) {
    return this.#names.push(command);
  }

  query() {
    return [...this.#names];
  }

  digest() {
    return this.#names.join();
  }

  async *snapshot() {
    yield Buffer.from(JSON.stringify(this.#names));
  }

  /** @param {AsyncIterable<Uint8Array>} snapshot */
  async restore(snapshot) {
    this.#names = /** @type {string[]} */ (await json(snapshot));
  }
}

/** The option `machines` of the golden data. `unused` never gets a command. @param {import('../checkout.mjs').Loader} load */
export const goldenMachines = async (load) => ({ bank: await defineBank(load), guests: Guests, unused: Guests });

/**
 * @param {import('@raft/node').WithMachines<Awaited<ReturnType<typeof goldenMachines>>>['machines']} machines
 * @param {string} id
 */
export async function writeMachines({ bank, guests }, id) {
  await bank.apply('book', { id, cents: 2n ** 64n });
  await bank.apply('note', { id, tag: 'since version 2', note: new Date(0) });
  await bank.apply('book', { id, cents: -(2n ** 65n) }).catch(() => {});
  await guests.apply(id);
}

/** A query as it travels to a member. @type {(name: string, text: string) => object} */
const queryOf = (name, text) => ({ type: 'machine', name, data: Buffer.from(text).toString('base64') });
const queries = [queryOf('bank', '[{"type":1},"state"]'), queryOf('guests', 'null'), { type: 'range' }];

/**
 * A definition and a class beside the map, as the option `machines` runs them.
 * @type {import('./index.mjs').Workload}
 */
export const machines = {
  async machine(load) {
    const { MapWithMachines } = await load('node/machines/map-with-machines');
    const { bank, guests, unused } = await goldenMachines(load);
    const parts = {
      bank: bank.create(),
      guests: { stateMachine: new guests() },
      unused: { stateMachine: new unused() },
    };
    // The golden node is typed for the map, and passes any state machine on.
    return /** @type {never} */ ({ stateMachine: new MapWithMachines(/** @type {never} */ (parts)) });
  },
  crowdedIn: [],
  async write(load, node, round) {
    const { machineClients } = await load('node/machines/client');
    const { loadMachine, mapMachines } = await load('node/machines/source');
    const loaded = await mapMachines({ machines: await goldenMachines(load) }, loadMachine);
    // The leader activates the state machines shortly after its start.
    while (!(await node.read(/** @type {never} */ (queries[0])).catch(() => false))) await sleep(10);
    await writeMachines(/** @type {never} */ (machineClients(/** @type {never} */ (node), loaded)), round);
    await node.apply({ type: 'set', key: round, value: 'beside the state machines' });
    return {};
  },
  queries: () => queries,
};
