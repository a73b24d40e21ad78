import { join } from 'node:path';
import { messagesPerCall, roundTripsPerCall } from '../cluster/message-counts.mjs';
import { runComparison } from '../lib/comparison.mjs';
import { startEtcd } from '../subjects/etcd.mjs';
import { servicePlans, startService } from '../subjects/service.mjs';

/** For the list of suites and the report. */
export const about =
  'Clusters of 3, 5 and 9 voters: puts through `@raft/client` beside etcd 3.5 of the same size, and the messages and round trips of a call.';

/** @param {import('../run.mjs').Context} context @returns {Promise<import('../run.mjs').Result>} */
export async function run(context) {
  const { folder, log, clients = [64] } = context;
  const sizes = [];
  const tables = [];
  for (const voters of [3, 5, 9]) {
    log(`${voters} voters`);
    const rates = await runComparison(context, { put: clients }, async function* () {
      yield await startEtcd(join(folder, `etcd-${voters}`), 'the Go client', 'defaults', voters);
      for (const plan of servicePlans(context, ['joinCluster'], '@raft/client')) {
        yield await startService(folder, plan, voters);
      }
    });
    const messages = await messagesPerCall(voters);
    const roundTrips = await roundTripsPerCall(voters);
    sizes.push({ voters, messages, roundTrips, ...rates.data });
    const counts = {
      title: 'one call at a time',
      head: ['', 'write, leader', 'write, follower', 'read, leader', 'read, follower'],
      rows: [
        ['messages', ...Object.values(messages).map(String)],
        ['round trips', ...Object.values(roundTrips).map(String)],
      ],
    };
    tables.push(...[...rates.tables, counts].map((table) => ({ ...table, title: `${voters} voters: ${table.title}` })));
  }
  return { data: { sizes }, tables };
}
