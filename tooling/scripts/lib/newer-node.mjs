/**
 * The slow tests that CI runs on `RAFT_NEWER_NODE`, which is faster, by the start of their paths. They mostly compute, in virtual
 * time or with the compiler. Do not add one that opens a store or depends on the runtime: the SQLite drivers are compiled for the
 * oldest supported Node, and only the slow tests show that members' threads, TLS, time zones and memory bounds work there.
 */
export const onNewerNode = [
  'packages/coordination/test/job-fleet',
  'packages/coordination/test/queue-costs',
  'packages/core/test/node/bootstrap/scaling',
  'packages/core/test/sessions/eviction',
  'packages/kv/test/backlog',
  'packages/node/test/pairs',
  'packages/node/test/random-deploys',
  'packages/node/test/types',
  'packages/state-machine/test/property',
  'packages/state-machine/test/types',
  'packages/testing/test/linearizability-',
  'packages/testing/test/simulator/availability',
  'packages/testing/test/simulator/formation',
  'packages/testing/test/simulator/sample',
  'tooling/test/compat/api',
  'tooling/test/forms/',
  'tooling/test/manual/code-blocks',
  // Node 20 cannot use a proxy.
  'tooling/test/secrets',
  'tooling/test/value-types',
];
