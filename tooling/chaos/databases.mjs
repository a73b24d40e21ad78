// PostgreSQL as the nodes' store, and the faults of its servers.
import { mkdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { until } from '../processes/until.mjs';
import { runPostgresTool, startService } from '../services/index.mjs';

/** @typedef {import('./node-process.mjs').NodeProcess} NodeProcess */
/** @typedef {import('../services/index.mjs').Service} Service */

/** The configuration's default. @param {NodeProcess} node */
const schemaOf = ({ id }) => `raft_${id}`;

/** Runs each statement in a transaction of its own, and returns what they print. @param {Service} server @param {string[]} statements */
async function ask(server, ...statements) {
  return (await runPostgresTool('psql', ['-XAtq', ...statements.flatMap((one) => ['-c', one]), server.url])).trim();
}

/** A server for each node, as the manual advises. It has the methods of `Folders`. */
export class Databases {
  #servers;

  /** @param {Service[]} servers */
  constructor(servers) {
    this.#servers = servers;
  }

  /** @param {number} count */
  static async start(count) {
    const servers = [];
    while (servers.length < count) servers.push(await startService('postgres'));
    return new Databases(servers);
  }

  /** @param {{ slot: number }} node */
  serverOf({ slot }) {
    return /** @type {Service} */ (this.#servers[slot]);
  }

  /** @param {number} slot */
  configOf(slot) {
    return { type: 'postgres', postgres: { dsn: this.serverOf({ slot }).url } };
  }

  /** @param {NodeProcess} node */
  async hasData(node) {
    return (await ask(this.serverOf(node), `SELECT to_regnamespace('${schemaOf(node)}')`)) !== '';
  }

  /** @param {NodeProcess} node */
  async wipe(node) {
    await ask(this.serverOf(node), `DROP SCHEMA IF EXISTS ${schemaOf(node)} CASCADE`);
  }

  /** @param {NodeProcess} node @param {string} folder */
  async copy(node, folder) {
    mkdirSync(folder, { recursive: true });
    await runPostgresTool('pg_dump', [
      '-Fc',
      '-n',
      schemaOf(node),
      '-f',
      join(folder, 'dump'),
      this.serverOf(node).url,
    ]);
  }

  /** @param {NodeProcess} node @param {string} folder */
  async putBack(node, folder) {
    await runPostgresTool('pg_restore', ['-d', this.serverOf(node).url, join(folder, 'dump')]);
  }

  /** For the exit of this process, which has killed the servers. */
  removeFolders() {
    for (const { folder } of this.#servers) rmSync(folder, { recursive: true, force: true, maxRetries: 5 });
  }
}

/** @param {import('./faults.mjs').Scene} scene */
const victimsServer = ({ cluster, victim }) => /** @type {Databases} */ (cluster.options.stores).serverOf(victim);

/** @param {Service} server @param {'on' | 'off'} value */
async function setReadOnly(server, value) {
  await ask(server, `ALTER SYSTEM SET default_transaction_read_only = ${value}`, 'SELECT pg_reload_conf()');
  await until('the server has reloaded', async () => (await ask(server, 'SHOW transaction_read_only')) === value);
}

/** The node must outlast these without a restart. @type {Record<string, import('./faults.mjs').Fault>} */
export const databaseFaults = {
  async 'database-crash'(scene) {
    const server = victimsServer(scene);
    const wasRunning = server.isRunning;
    await server.kill();
    return async () => {
      await server.start();
      return wasRunning;
    };
  },

  /** What a node sees of a planned switchover: the server turns read-only, shuts down, and a writable one responds. */
  async 'database-switchover'(scene) {
    const server = victimsServer(scene);
    await setReadOnly(server, 'on');
    await until('the node has given up its session', async () => {
      return (await ask(server, "SELECT count(*) FROM pg_locks WHERE locktype = 'advisory'")) === '0';
    });
    return async () => {
      await server.restart();
      await setReadOnly(server, 'off');
      return true;
    };
  },
};
