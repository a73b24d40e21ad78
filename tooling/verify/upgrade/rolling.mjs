/** Upgrades a three-node cluster of real processes from a release to this checkout, node by node and under writes. */
import { Cluster } from '../../processes/cluster.mjs';
import { root } from '../../scripts/lib/workspace.mjs';
import { startService } from '../../services/index.mjs';
import { LoadedCluster } from './loaded-cluster.mjs';

const program = new URL('member.mjs', import.meta.url);
const ids = ['n1', 'n2', 'n3'];

export const variants = /** @type {const} */ ([
  { transport: 'tcp', engine: 'sqlite' },
  { transport: 'grpc', engine: 'sqlite' },
  { transport: 'tcp', engine: 'leveldb' },
  { transport: 'grpc', engine: 'rocksdb' },
  { transport: 'tcp', engine: 'lmdb' },
  { transport: 'grpc', engine: 'postgres' },
]);

/**
 * @param {string} old a built checkout
 * @param {(typeof variants)[number]} variant
 * @param {(line: string) => void} log
 */
export async function upgradeCluster(old, variant, log) {
  const server = variant.engine === 'postgres' ? await startService('postgres') : undefined;
  const settings = { ...variant, checkout: old, dsn: server?.url };
  /** @type {LoadedCluster | undefined} */
  let cluster;
  try {
    cluster = new LoadedCluster(await Cluster.start(program, { settings }));
    await upgrade(cluster, { old, current: root }, log);
    return { acknowledged: cluster.acknowledged.size, unacknowledged: cluster.unacknowledged };
  } finally {
    await cluster?.close();
    await server?.stop();
  }
}

/**
 * @param {LoadedCluster} cluster
 * @param {{ old: string, current: string }} checkouts
 * @param {(line: string) => void} log
 */
async function upgrade(cluster, { old, current }, log) {
  /** @type {(leader: string, what: string) => Promise<void>} */
  const stage = async (leader, what) => {
    await cluster.makeLeader(leader);
    await cluster.progress();
    await cluster.checkAcknowledged();
    log(`  ${what}: ${cluster.acknowledged.size} acknowledged writes, none lost`);
  };

  cluster.startWrites();
  await stage('n1', 'all old');

  await restartBehindSnapshot(cluster, 'n3', current);
  await stage('n1', 'n3 upgraded, with a snapshot from an old node');

  await cluster.stop('n2', 'SIGKILL');
  await cluster.start('n2', current);
  await stage('n1', 'n2 killed and upgraded; old leader, new followers');

  // While n1 is old, the cluster uses nothing that the release does not know.
  await stage('n2', 'new leader, mixed followers');
  await cluster.member('n2').call('compact');
  await cluster.makeLeader('n3');
  await cluster.stop('n2', 'graceful');
  await cluster.start('n2', old);
  await stage('n3', 'n2 rolled back; new leader, old followers');

  await cluster.stop('n2', 'graceful');
  await cluster.start('n2', current);
  await stage('n3', 'n2 upgraded again');
  await restartBehindSnapshot(cluster, 'n1', old);
  await stage('n1', 'n1 still old, with a snapshot from a new node');

  await cluster.stop('n1', 'SIGKILL');
  await cluster.start('n1', current);
  await stage('n1', 'old leader killed and upgraded; all new');

  await cluster.stopWrites();
  await cluster.checkAgreement();
  await Promise.all(ids.map((id) => cluster.stop(id, 'SIGKILL')));
  await Promise.all(ids.map((id) => cluster.start(id, current)));
  await cluster.makeLeader('n1');
  await cluster.checkAgreement();
  log('  all killed and restarted: the members agree');
}

/**
 * Keeps a member down until both others have compacted the entries that it lacks, so that it needs a snapshot.
 * @param {LoadedCluster} cluster
 * @param {string} id
 * @param {string} checkout
 */
async function restartBehindSnapshot(cluster, id, checkout) {
  await cluster.stop(id, 'graceful');
  const others = ids.filter((other) => other !== id).map((other) => cluster.member(other));
  const statuses = () => Promise.all(others.map((member) => member.call('status')));
  const lastIndex = Math.max(...(await statuses()).map(({ lastLogIndex }) => lastLogIndex));
  await cluster.until(`the entries that ${id} lacks are compacted`, async () => {
    await cluster.progress();
    await Promise.all(others.map((member) => member.call('compact')));
    return (await statuses()).every(({ firstLogIndex }) => firstLogIndex > lastIndex + 1);
  });
  await cluster.start(id, checkout);
  await cluster.until(
    `${id} has installed a snapshot`,
    async () => (await cluster.member(id).call('status')).receivedSnapshot,
  );
}
