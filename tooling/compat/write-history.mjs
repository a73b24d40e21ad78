/**
 * Writes a plain and an encrypted history of a service with `machines`, with the code of a checkout. The first round is in
 * the file's snapshot, and the second in its entries. A wrong delete follows, whose index is in `expected.json`.
 *
 *   node write-history.mjs CHECKOUT DIR
 */
import { mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { loaderOf } from './checkout.mjs';
import { goldenMachines, writeMachines } from './workloads/machines.mjs';

const [checkout = '', folder = ''] = process.argv.slice(2);
const load = loaderOf(checkout);
const { joinCluster } = await load('node/index');
const machines = await goldenMachines(load);
for (const [name, key] of Object.entries({ plain: undefined, encrypted: 'ab'.repeat(32) })) {
  const dir = mkdtempSync(join(tmpdir(), 'raft-pin-'));
  const directory = join(folder, name);
  const first = await joinCluster({ dir, machines, thread: false });
  await writeMachines(first.machines, 'snapshot');
  await first.stop();
  const config = { backup: { directory, encryption_key: key } };
  const cluster = await joinCluster({ dir, machines, thread: false, config });
  await writeMachines(cluster.machines, 'log');
  await cluster.kv.set('orders/1', Uint8Array.of(1, 2, 3));
  const { index: before } = await cluster.kv.txn({ then: [{ type: 'deleteRange', prefix: 'orders/' }] });
  await cluster.stop();
  rmSync(dir, { recursive: true });
  for (const file of readdirSync(directory)) if (!file.endsWith('.history')) rmSync(join(directory, file));
  writeFileSync(join(directory, 'expected.json'), JSON.stringify({ before, keys: key === undefined ? [] : [key] }));
}
process.kill(process.pid, 'SIGKILL');
