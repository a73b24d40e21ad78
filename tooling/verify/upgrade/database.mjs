/** Rolls three members of the SQLite example from a release's code to today's and back, under writes. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { freePorts } from '../../processes/ports.mjs';
import { until } from '../../processes/until.mjs';
import { Worker } from '../../processes/worker.mjs';
import { root } from '../../scripts/lib/workspace.mjs';

/** @typedef {Worker<typeof import('./database-member.mjs').methods>} Member */

/** Members compare their state every 128 entries, so this many writes include a comparison. */
const writesPerStep = 150;
/** Idle members compare their state after a second, and act on a difference an election timeout later. */
const comparisonMs = 3_000;
const later = ['ALTER TABLE orders ADD note', 'BEGIN; ALTER TABLE products ADD note; COMMIT'];

/** @param {string} old a checkout @param {(line: string) => void} log */
export async function rollDatabase(old, log) {
  const folder = mkdtempSync(join(tmpdir(), 'raft-database-'));
  const peers = (await freePorts(3)).map((port, n) => ({ id: `n${n}`, address: '127.0.0.1', port }));
  /** @type {Member[]} */
  const members = [];
  /** @type {string[]} */
  const problems = [];
  let orders = 0;

  /** @param {number} n @param {string} checkout @param {number} migrations how many of the later ones it has */
  const restart = async (n, checkout, migrations) => {
    problems.push(...((await members[n]?.call('state'))?.errors ?? []));
    await members[n]?.call('stop');
    await members[n]?.kill();
    const self = /** @type {(typeof peers)[number]} */ (peers[n]);
    /** @type {Member} */
    const member = new Worker(self.id, new URL('database-member.mjs', import.meta.url));
    members[n] = member;
    await member.call('start', checkout, { dir: join(folder, self.id), self, peers }, later.slice(0, migrations));
  };

  /** Orders through all members, until `work` has ended and some more orders have followed. @param {Promise<void>} work */
  const orderDuring = async (work) => {
    let enough = Number.POSITIVE_INFINITY;
    const ended = work.finally(() => {
      enough = orders + writesPerStep;
    });
    const clients = [0, 1, 2].map(async (client) => {
      for (let turn = client; orders < enough; await sleep(10)) {
        const id = `order-${++orders}`;
        const send = () => members[turn++ % 3]?.attempt('apply', ['order', { sku: 'tea', quantity: 1 }, id]);
        await until(id, async () => (await send())?.error === undefined);
      }
    });
    await Promise.all([ended, ...clients]);
  };

  /** @param {string} name @param {string} checkout @param {number} migrations @param {number[]} [which] */
  const roll = async (name, checkout, migrations, which = [0, 1, 2]) => {
    for (const n of which) await orderDuring(restart(n, checkout, migrations));
    const rows = await Promise.all(members.map((member) => member.call('rows')));
    await sleep(comparisonMs);
    const states = await Promise.all(members.map((member) => member.call('state')));
    const digests = states.map(({ digest }) => digest);
    log(`  ${name}: ${orders} orders, digests ${JSON.stringify(digests)}`);
    problems.push(...states.flatMap(({ errors }) => errors.map((error) => `${name}: ${error}`)));
    if (new Set(rows).size > 1) problems.push(`${name}: the members' rows differ`);
    if (JSON.parse(String(rows[0]))[1].length !== orders) problems.push(`${name}: an order is lost or repeated`);
    if (states.some(({ version }) => version !== 2 + migrations)) problems.push(`${name}: a migration has not run`);
    return digests;
  };

  /** @param {string[]} digests */
  const expectOneDigest = (digests) => {
    if (digests[0] === '' || new Set(digests).size > 1)
      problems.push('a migration has not begun the same digest on all');
  };

  try {
    await Promise.all([0, 1, 2].map((n) => restart(n, old, 0)));
    await members[0]?.call('apply', 'restock', { sku: 'tea', description: 'Tea', quantity: 1_000_000 }, 'restock');
    await roll('upgrade', root, 0);
    await roll('rollback', old, 0);
    expectOneDigest(await roll('upgrade with a migration', root, 1));
    await roll('rollback of one member', old, 1, [0]);
    await roll('its upgrade', root, 1, [0]);
    await roll('rollback of all', old, 1);
    await roll('upgrade again', root, 1);
    expectOneDigest(await roll('another migration', root, 2));
    return { problems, orders };
  } finally {
    await Promise.all(members.map((member) => member.kill()));
    rmSync(folder, { recursive: true, force: true });
  }
}
