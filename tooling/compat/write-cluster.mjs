/**
 * Writes the stores of three voters with the code of a checkout, and kills the process. `n3` has stopped halfway, and the first half
 * ends in a snapshot.
 *
 *   node write-cluster.mjs CHECKOUT FOLDER
 */
import { setTimeout as sleep } from 'node:timers/promises';
import { loaderOf } from './checkout.mjs';
import { goldenVoter } from './stores.mjs';

const [checkout = '', folder = ''] = process.argv.slice(2);
const load = loaderOf(checkout);
const { MemoryNetwork } = await load('core/index');
const { KvClient } = await load('kv/index');
const network = new MemoryNetwork();
const voter = (/** @type {number} */ number) => goldenVoter(load, folder, number, network);
const [n1, n2, n3] = await Promise.all([voter(1), voter(2), voter(3)]);
await Promise.all([n1.start(), n2.start(), n3.start()]);
const kv = new KvClient(n1);
await kv.set('first', 'größe ✓');
// The map reaches the release's version only while all members run.
await sleep(2_000);
await kv.set('snapshot', 1);
await Promise.all([n1, n2].map((node) => node.barrier().then(() => node.snapshot())));
await n3.stop();
await kv.set('log', 2);
process.kill(process.pid, 'SIGKILL');
