import { join } from 'node:path';
import { bank } from './bank.mjs';
import { effects } from './effects.mjs';
import { freeStops } from './free-stops.mjs';
import { heldGroups } from './held-groups.mjs';
import { jobs } from './jobs.mjs';
import { keptIds } from './kept-ids.mjs';
import { latestResults } from './latest-results.mjs';
import { machines } from './machines.mjs';
import { map } from './map.mjs';
import { schedules } from './schedules.mjs';
import { sessions } from './sessions.mjs';
import { stops } from './stops.mjs';
import { suspects } from './suspects.mjs';

/** @typedef {import('../checkout.mjs').Loader} Loader */
/** @typedef {Awaited<ReturnType<typeof import('../stores.mjs').goldenNode>>} GoldenNode */
/** @typedef {'snapshot' | 'log'} Round */

/**
 * What an application does to a golden store. It runs two rounds: the first ends in a snapshot, and the second stays in the log.
 * @typedef {object} Workload
 * @property {(load: Loader) => Promise<Pick<import('../stores.mjs').KvNodeOptions, 'stateMachine'>>} machine
 *   The state machine, with its codecs.
 * @property {Round[]} crowdedIn  The rounds in which the node acts as if its session table were crowded.
 * @property {(load: Loader, node: GoldenNode, round: Round) => Promise<object>} write
 *   Returns what the clients would remember, such as ids and tokens.
 * @property {(node: GoldenNode) => unknown[]} queries  Queries that show the whole state.
 */

/** @type {Record<string, Workload>} */
export const workloads = {
  map,
  bank,
  sessions,
  jobs,
  schedules,
  machines,
  suspects,
  stops,
  freeStops,
  latestResults,
  keptIds,
  effects,
  heldGroups,
};

/**
 * A workload's data do not depend on the store, so one store is enough.
 * @param {Loader} load
 * @param {string} folder
 */
export const workloadStorage = async (load, folder) =>
  (await load('storage-sqlite/index')).sqliteStorage({ path: join(folder, 'raft.db') });
