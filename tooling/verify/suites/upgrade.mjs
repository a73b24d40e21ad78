/**
 * Upgrades a three-node cluster of real processes from a release to this checkout, node by node and under writes.
 * Without `--release`, every pinned release is built from the git history.
 */
import { builtCheckout, hasPackage } from '../../compat/checkout.mjs';
import { pinnedReleases } from '../../compat/releases.mjs';
import { Cluster } from '../../processes/cluster.mjs';
import { readArguments } from '../../scripts/lib/arguments.mjs';
import { LoadedCluster } from '../upgrade/loaded-cluster.mjs';

const usage = 'usage: npm run verify -- upgrade [--release COMMIT_OR_DIR] [--store NAME]';
const program = new URL('../upgrade/member.mjs', import.meta.url);
const ids = ['n1', 'n2', 'n3'];
const variants = /** @type {const} */ ([
  { transport: 'tcp', engine: 'sqlite' },
  { transport: 'grpc', engine: 'sqlite' },
  { transport: 'tcp', engine: 'leveldb' },
  { transport: 'grpc', engine: 'rocksdb' },
  { transport: 'tcp', engine: 'lmdb' },
]);

/** @param {{ root: string, args: string[], log: (line: string) => void }} ctx */
export async function run({ root, args, log }) {
  const { values } = readArguments(usage, {
    args,
    options: { release: { type: 'string' }, store: { type: 'string' } },
  });
  const chosen = variants.filter(({ engine }) => engine === (values.store ?? engine));
  if (chosen.length === 0) throw new Error('--store must be sqlite, leveldb, rocksdb or lmdb');
  /** @type {Record<string, object>} */
  const runs = {};
  for (const release of values.release === undefined ? pinnedReleases() : [values.release]) {
    const old = await builtCheckout(release, log);
    for (const variant of chosen) {
      const name = `${release}, ${variant.transport}, ${variant.engine}`;
      log(name);
      const settings = { ...variant, checkout: old, usesLeases: hasPackage(old, 'coordination') };
      let cluster;
      try {
        cluster = new LoadedCluster(await Cluster.start(program, { settings }));
        await upgrade(cluster, { old, current: root }, log);
        runs[name] = { acknowledged: cluster.acknowledged.size, unacknowledged: cluster.unacknowledged };
      } catch (error) {
        log(`  FAILED: ${error instanceof Error ? error.message : String(error)}`);
        runs[name] = { error: String(error) };
      } finally {
        await cluster?.close();
      }
    }
  }
  return { passed: Object.values(runs).every((one) => !('error' in one)), runs };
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
