import { tagged } from './recording.mjs';

/** @typedef {{ balance: bigint, opened: Date, tags: Set<string>, notes: unknown[] }} Account */
/** @typedef {{ accounts: Map<string, Account>, migratedAt?: Date }} State */

/**
 * Golden stores hold this definition's commands and state, so add to it and change nothing.
 * @param {import('../checkout.mjs').Loader} load
 */
export async function defineBank(load) {
  const { defineStateMachine } = await load('state-machine/index');
  return defineStateMachine({
    initial: /** @type {State} */ ({ accounts: new Map() }),
    commands: {
      book({ accounts }, /** @type {{ id: string, cents: bigint }} */ { id, cents }, { wallTime }) {
        if (!accounts.has(id))
          accounts.set(id, { balance: 0n, opened: new Date(wallTime), tags: new Set(), notes: [] });
        const account = /** @type {Account} */ (accounts.get(id));
        account.balance += cents;
        if (account.balance < 0n) throw new Error(`${id} would be overdrawn`);
        return account;
      },
      note({ accounts }, /** @type {{ id: string, tag: string, note: unknown }} */ { id, tag, note }) {
        accounts.get(id)?.tags.add(tag);
        accounts.get(id)?.notes.push(note);
        return note;
      },
      close({ accounts }, /** @type {string} */ id) {
        accounts.delete(id);
      },
    },
    queries: {
      state: (state) => state,
      balance: ({ accounts }, /** @type {string} */ id) => accounts.get(id)?.balance,
    },
    version: 2,
    since: { note: 2 },
    migrate: {
      2(state, { wallTime }) {
        state.migratedAt = new Date(wallTime);
      },
    },
  });
}

const notes = {
  primitives: [null, undefined, true, 'größe ✓', -1.5, -0, Number.NaN, Number.POSITIVE_INFINITY, -(2n ** 70n)],
  date: new Date('2024-02-29T12:00:00.123Z'),
  map: new Map(
    /** @type {[unknown, unknown][]} */ ([
      [1n, new Set([2, 'b'])],
      ['__proto__', { nested: [[]] }],
    ]),
  ),
  buffer: Buffer.from([0, 255, 10]),
  bytes: Uint8Array.of(1, 2, 254),
};

/** The command that each round sends in a client session. @param {string} id */
export const bookOnce = (id) => ({ type: 'book', payload: { id, cents: 5n } });

/**
 * A state machine from `defineStateMachine`, with every type of value in its state, commands and cached results.
 * @type {import('./index.mjs').Workload}
 */
export const bank = {
  // The golden node is typed for the map, and passes any state machine on.
  machine: async (load) => /** @type {never} */ ((await defineBank(load)).create()),
  crowdedIn: ['snapshot', 'log'],
  async write(load, node, id) {
    const client = (await defineBank(load)).client(/** @type {never} */ (node));
    await client.apply('book', { id, cents: 2n ** 64n });
    for (const [tag, note] of Object.entries(notes)) await client.apply('note', { id, tag, note });
    await client.apply('book', { id, cents: -(2n ** 65n) }).catch(() => {});
    await client.apply('book', { id: 'closed', cents: 1n });
    await client.apply('close', 'closed');
    const session = { id: `client-${id}`, sequence: 1 };
    const { value } = await node.apply(/** @type {never} */ (bookOnce(id)), { session });
    return { session, result: tagged(value) };
  },
  queries: () => [{ type: 'state' }],
};
