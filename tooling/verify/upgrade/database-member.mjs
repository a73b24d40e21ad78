/** A member of the SQLite example, in a process of its own, with the code of the checkout it is given. */
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { serve } from '../../processes/serve.mjs';

/**
 * @typedef {typeof import('../../../examples/sqlite/dist/member.js')} MemberModule
 * @typedef {import('../../../examples/sqlite/dist/member.js').Settings} Settings
 */

const patient = { timeoutMs: 60_000 };
/** @type {Awaited<ReturnType<MemberModule['startMember']>>} */
let member;
/** @type {string[]} */
const errors = [];
let digest = () => '';

export const methods = {
  /** @param {string} checkout @param {Settings} settings @param {string[]} migrations follow those of the shop */
  async start(checkout, settings, migrations) {
    const load = (/** @type {string} */ name) =>
      import(pathToFileURL(join(checkout, 'examples/sqlite/dist', name)).href);
    /** @type {MemberModule} */
    const { startMember } = await load('member.js');
    const { shop } = await load('shop.js');
    const { prototype } = (await load('sqlite-machine.js')).SqliteMachine;
    const { lastApplied } = prototype;
    // A node calls this at its start, and has no other way to show its state machine.
    prototype.lastApplied = function () {
      digest = () => this.digest?.() ?? '';
      return lastApplied.call(this);
    };
    const dump = {
      input: { parse() {} },
      run: (/** @type {(text: string) => unknown} */ sql) => [
        sql('SELECT * FROM products'),
        sql('SELECT * FROM orders'),
      ],
    };
    const ignore = () => {};
    const error = (/** @type {object} */ _, /** @type {string} */ message) => void errors.push(message);
    const logger = { trace: ignore, debug: ignore, info: ignore, warn: ignore, error };
    const application = { ...shop, migrations: [...shop.migrations, ...migrations], queries: { dump } };
    member = await startMember(application, { ...settings, options: { logger } });
    member.node.closed.catch(ignore);
    await member.node.barrier(patient);
  },
  stop: () => member.stop(),
  /** @param {string} type @param {object} input @param {string} id of the session */
  async apply(type, input, id) {
    await member.node.apply({ type, input }, { session: { id, sequence: 1 } });
  },
  async rows() {
    return JSON.stringify((await member.node.read({ type: 'dump', input: null }, patient)).value);
  },
  state() {
    const { node } = member;
    if (node.failure !== null) return { errors: [node.failure.message], version: 0, digest: '' };
    return { errors: errors.splice(0), version: node.clusterInfo().applicationVersion, digest: digest() };
  },
};

serve(methods);
