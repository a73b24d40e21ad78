/**
 * Writes a store with a checkpoint, with the code of a checkout, and ends by SIGKILL. The first round ends in the
 * checkpoint, and the second stays in the log.
 *
 *   node write-checkpoint.mjs CHECKOUT DIR
 */
import { loaderOf } from './checkout.mjs';
import { listNode } from './persistent-list.mjs';

const [checkout = '', dir = ''] = process.argv.slice(2);
const node = await listNode(loaderOf(checkout), dir);
await node.start();
for (const round of ['checkpoint', 'log']) {
  await node.apply(`${round} in a session`, { session: { id: round, sequence: 1 } });
  for (const number of [1, 2, 3]) await node.apply(`${round} ${number}`);
  if (round === 'checkpoint') await node.snapshot();
}
process.kill(process.pid, 'SIGKILL');
