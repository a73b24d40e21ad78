import { type GroupConfig, group, optionalKey } from '../schema/key.js';
import { count, duration, size } from '../schema/value-type.js';

export const map = group(
  "This member's settings for the map of `@raft/kv`. Limits that `raft kv limits` has set for the cluster take precedence.",
  {
    quota: optionalKey(
      "The size of the map that this member can hold. The cluster's quota is the lowest of its members'.",
      size({ min: 1 }),
      { live: true, otherwise: 'a quarter of the heap' },
    ),
    history: group('How far back watches and reads at a revision reach.', {
      max_changes: optionalKey('The most changes that are kept.', count({ min: 1, max: 10_000_000 }), {
        live: true,
        otherwise: '`1000000`',
      }),
      max_bytes: optionalKey('The most bytes of replaced values that are kept.', size({ min: 1 }), {
        live: true,
        otherwise: '`64MiB`',
      }),
      max_age: optionalKey('For how long changes beyond the last 20,000 are kept.', duration({ min: 1 }), {
        live: true,
        otherwise: '`5m`',
      }),
    }),
  },
);

export type MapConfig = GroupConfig<typeof map>;
