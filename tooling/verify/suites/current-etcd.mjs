/** The tests of etcd discovery against the etcd of Debian's sid, with three minutes of tokens that last 10 s. */
import { join } from 'node:path';
import { runInherited } from '../../processes/command.mjs';
import { startService } from '../../services/index.mjs';

/** The first patch of each older minor version that checks the token at each renewal of a lease. */
const firstPatches = new Map([
  [4, 42],
  [5, 28],
  [6, 9],
]);

async function versionOfEtcd() {
  const etcd = await startService('etcd-current');
  try {
    return /** @type {{ etcdserver: string }} */ (await (await fetch(`${etcd.url}/version`)).json()).etcdserver;
  } finally {
    await etcd.stop();
  }
}

/** @param {{ root: string, args: string[] }} context */
export async function run({ root, args }) {
  const version = await versionOfEtcd();
  const [, minor = 0, patch = 0] = version.split('.').map(Number);
  if (patch < (firstPatches.get(minor) ?? 0)) {
    throw new Error(`etcd ${version} is too old; remove .cache/services/etcd-server-2-sid to get a newer one`);
  }
  const code = await runInherited({
    file: process.execPath,
    args: [join(root, 'node_modules/vitest/vitest.mjs'), 'run', 'packages/discovery-etcd/', ...args],
    env: { RAFT_CURRENT_ETCD: '1', RAFT_REQUIRE_SERVICES: '1' },
  });
  return { passed: code === 0, version };
}
