import { setTimeout as sleep } from 'node:timers/promises';
import { longMs } from './recipes.mjs';

/** @typedef {[method: 'add' | 'require' | 'after' | 'cancel', ...args: unknown[]]} Call A call of `tx`. */

/**
 * Golden stores hold this definition's commands, state and timers, so add to it and change nothing.
 * @param {import('../checkout.mjs').Loader} load
 */
async function defineDesk(load) {
  const { defineStateMachine } = await load('state-machine/index');
  return defineStateMachine({
    initial: { notes: /** @type {unknown[]} */ ([]) },
    commands: {
      plan({ notes }, /** @type {Call[]} */ calls, _entry, tx) {
        for (const [method, ...args] of calls) Reflect.apply(tx[method], tx, args);
        return notes.push(calls.length);
      },
      note: ({ notes }, /** @type {unknown} */ note) => notes.push(note),
    },
    queries: { notes: ({ notes }) => notes },
  });
}

/** @param {string} round @returns {Call[][]} The calls of each command. The last two are rejected. */
const plansOf = (round) => [
  [
    ['require', { key: `${round}/json`, exists: false }],
    ['add', { type: 'set', key: `${round}/json`, value: { round, none: undefined } }],
    ['add', { value: Uint8Array.of(0, 255), key: `${round}/bytes`, type: 'set', ttlMs: longMs }],
    ['add', { type: 'append', prefix: 'events/', value: round }],
    ['add', { type: 'push', queue: 'webhooks', value: round, id: round, delayMs: longMs }],
    ['after', longMs, 'note', { at: new Date(0), cents: 2n ** 64n }, { key: round }],
    ['after', longMs, 'note', 'without a key'],
    ['after', longMs, 'note', 'cancelled', { key: 'cancelled' }],
  ],
  [
    ['cancel', 'cancelled'],
    ['add', { type: 'delete', key: 'snapshot/json' }],
    ['add', { type: 'deleteRange', prefix: 'none/' }],
    ['after', 1, 'plan', [['add', { type: 'increment', key: 'count' }]]],
    ['after', 1, 'plan', [['add', { type: 'increment', key: 'count' }]]],
    ['after', 1, 'plan', [['require', { key: 'none', exists: true }]]],
    ['after', 1, 'plan', [['after', 0, 'note', `${round} is done`]]],
  ],
  [['require', { key: 'none', exists: true }]],
  [['add', { type: 'set', key: 'leased', value: 1, lease: '7' }]],
];

const notesQuery = { type: 'machine', name: 'desk', data: Buffer.from('[{"type":1},"notes"]').toString('base64') };

/**
 * What application version 10 of the map added: a definition's steps and conditions. Its timers run, fail, are cancelled, or
 * stay pending.
 * @type {import('./index.mjs').Workload}
 */
export const effects = {
  async machine(load) {
    const { MapWithMachines } = await load('node/machines/map-with-machines');
    const parts = { desk: (await defineDesk(load)).create() };
    // The golden node is typed for the map, and passes any state machine on.
    return /** @type {never} */ ({ stateMachine: new MapWithMachines(/** @type {never} */ (parts)) });
  },
  crowdedIn: [],
  async write(load, node, round) {
    const { machineNode } = await load('node/machines/client');
    const made = await defineDesk(load);
    const desk = made.client(
      /** @type {never} */ (machineNode(/** @type {never} */ (node), 'desk', { made, location: undefined })),
    );
    const outcomes = [];
    for (const calls of plansOf(round)) {
      outcomes.push(
        await desk.apply('plan', calls).then(
          () => 'applied',
          ({ code }) => code,
        ),
      );
    }
    if (outcomes.join() !== 'applied,applied,RAFT_CONDITION_FAILED,RAFT_LEASE_EXPIRED') {
      throw new Error(`the commands ended as ${outcomes.join(', ')}`);
    }
    while (!(await desk.read('notes')).value.includes(`${round} is done`)) await sleep(10);
    return {};
  },
  queries: () => [notesQuery, { type: 'range' }],
};
