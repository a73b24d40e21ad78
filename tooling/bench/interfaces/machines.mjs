/** Setups of state machines, called in their node's process. */
import { crc32 } from 'node:zlib';
import { loaderOf } from '../../compat/checkout.mjs';
import { Counter } from '../cluster/counter.mjs';
import { account, loneNode, payloadOf } from './parts.mjs';

/** @typedef {import('./parts.mjs').Plan} Plan */

/** A digest of a large state may hold up a command for seconds. */
const patient = { timeoutMs: 60_000 };

/** @param {Plan} plan */
const accountsOf = ({ records }) => new Map(Array.from({ length: records }, (_, id) => [id, account(id)]));

/** Visits all records, out of order. @param {Plan} plan @param {(id: number) => Promise<unknown>} book */
function bookings({ records }, book) {
  let count = 0;
  return () => book((count++ * 7_919) % records);
}

/** Keeps its values as JSON text, so that callers share no object with the state. */
class Texts {
  /** @type {Map<string, string>} */
  texts = new Map();

  /** @param {{ command: { key: string, value: unknown } }} entry */
  apply({ command: { key, value } }) {
    this.texts.set(key, JSON.stringify(value));
  }

  /** @param {string} key */
  query(key) {
    return JSON.parse(this.texts.get(key) ?? 'null');
  }

  async *snapshot() {
    yield Buffer.from(JSON.stringify([...this.texts]));
  }

  restore() {
    throw new Error('the benchmark restores no snapshot');
  }
}

/** As the manual's class: records are replaced, and the digest is a running sum. */
class Accounts {
  hashSum = 0;

  /** @param {ReturnType<typeof accountsOf>} accounts */
  constructor(accounts) {
    this.accounts = accounts;
  }

  /** @param {{ command: number }} entry */
  apply({ command: id }) {
    const before = this.accounts.get(id) ?? account(id);
    const after = { ...before, balance: before.balance + 1 };
    this.hashSum = (this.hashSum - crc32(JSON.stringify(before)) + crc32(JSON.stringify(after))) >>> 0;
    this.accounts.set(id, after);
    return after.balance;
  }

  /** @param {number} id */
  query(id) {
    return this.accounts.get(id);
  }

  digest() {
    return this.hashSum;
  }

  async *snapshot() {
    yield Buffer.from(JSON.stringify([...this.accounts]));
  }

  restore = Texts.prototype.restore;
}

/** @satisfies {Record<string, import('./parts.mjs').Setup>} */
export const machines = {
  async counter(plan) {
    const node = await loneNode(plan, {
      stateMachine: /** @type {import('@raft/core').StateMachine<number, number>} */ (new Counter()),
    });
    return () => node.apply(1);
  },

  async class(plan) {
    const node = await loneNode(plan, { stateMachine: new Accounts(accountsOf(plan)) });
    return bookings(plan, (id) => node.apply(id, patient));
  },

  async definition(plan) {
    const { defineStateMachine } = await loaderOf(plan.root)('state-machine/index');
    const initial = { accounts: accountsOf(plan) };
    /** @param {typeof initial} state @param {number} id */
    const book = (state, id) => ++(state.accounts.get(id) ?? account(id)).balance;
    const bank = defineStateMachine({ initial, commands: { book } });
    const client = bank.client(await loneNode(plan, bank.create()));
    return bookings(plan, (id) => client.apply('book', id, patient));
  },

  async texts(plan) {
    const [node, value] = [await loneNode(plan, { stateMachine: new Texts() }), payloadOf(plan)];
    await node.apply({ key: 'read', value });
    return plan.reads ? () => node.read('read') : (client) => node.apply({ key: `client-${client}`, value });
  },
};
