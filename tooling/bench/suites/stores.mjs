import { runComparison } from '../lib/comparison.mjs';
import { defaultStack, startStacks } from '../subjects/cluster.mjs';

/** For the list of suites and the report. */
export const about = "The default stack on each store, beside SQLite. PostgreSQL's three members share one server.";

/** @param {import('../run.mjs').Context} context */
export function run(context) {
  const { clients = [1, 64], storages = ['sqlite', 'level', 'rocksdb', 'lmdb', 'postgres'] } = context;
  return runComparison(context, { put: clients }, () => startStacks({ ...context, storages }, [defaultStack]));
}
