import * as z from 'zod';
import { adminApi } from '../groups/admin-api.js';
import { advanced } from '../groups/advanced.js';
import { autopilot } from '../groups/autopilot.js';
import { backup } from '../groups/backup.js';
import { discovery } from '../groups/discovery.js';
import { election } from '../groups/election.js';
import { etcdApi } from '../groups/etcd-api.js';
import { events } from '../groups/events.js';
import { health } from '../groups/health.js';
import { map } from '../groups/map.js';
import { nodeKeys } from '../groups/node.js';
import { observability } from '../groups/observability.js';
import { raft } from '../groups/raft.js';
import { resilience } from '../groups/resilience.js';
import { security } from '../groups/security.js';
import { storage } from '../groups/storage.js';
import { transport } from '../groups/transport.js';

/** Everything below `consensus:`. */
export const configSchema = z.strictObject(
  {
    ...nodeKeys,
    raft,
    transport,
    discovery,
    autopilot,
    storage,
    map,
    election,
    health,
    backup,
    observability,
    security,
    resilience,
    admin_api: adminApi,
    etcd_api: etcdApi,
    events,
    advanced,
  },
  { error: () => 'a group of keys' },
);

/** A configuration as it is written, in a file or in code: only `node_id` must be there. */
export type Config = z.input<typeof configSchema>;

/** A configuration with every default filled in: durations are milliseconds, sizes bytes. */
export type ResolvedConfig = z.output<typeof configSchema> & {
  // The schema leaves this default to `withDerived`, through which every configuration passes on its way to a user.
  raft: { snapshot_min_bytes: number };
};
