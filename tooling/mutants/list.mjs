import { admission } from './admission.mjs';
import { application } from './application.mjs';
import { backups } from './backups.mjs';
import { calls } from './calls.mjs';
import { copies } from './copies.mjs';
import { damage } from './damage.mjs';
import { disk } from './disk.mjs';
import { elections } from './elections.mjs';
import { identity } from './identity.mjs';
import { leaderTasks } from './leader-tasks.mjs';
import { membership } from './membership.mjs';
import { offline } from './offline.mjs';
import { reads } from './reads.mjs';
import { replication } from './replication.mjs';
import { sessions } from './sessions.mjs';
import { snapshots } from './snapshots.mjs';
import { transfers } from './transfers.mjs';
import { watchdogs } from './watchdogs.mjs';
import { zones } from './zones.mjs';

/** Every known bug that the simulator or a test must find when it is planted. */
export const mutants = [
  ...elections,
  ...replication,
  ...reads,
  ...disk,
  ...snapshots,
  ...calls,
  ...membership,
  ...sessions,
  ...identity,
  ...damage,
  ...watchdogs,
  ...offline,
  ...backups,
  ...transfers,
  ...leaderTasks,
  ...admission,
  ...copies,
  ...application,
  ...zones,
];
