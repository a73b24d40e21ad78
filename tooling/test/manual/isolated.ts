import { spawnSync } from 'node:child_process';

/** With its own network a page can use the ports that it prints, and with its own process ids it leaves nothing running. */
export const isolated = 'unshare --net --pid --fork --kill-child --mount-proc';

/** Where services are required, a test fails instead of being skipped. */
export const canIsolate =
  process.env.RAFT_REQUIRE_SERVICES !== undefined ||
  spawnSync('sh', ['-c', `${isolated} ip link set lo up && curl --version`]).status === 0;
