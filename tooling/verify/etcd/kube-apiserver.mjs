/** kube-apiserver on three nodes. kubectl creates, lists, watches and deletes 1,000 objects, and the leader is killed twice. */
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { Program } from '../../processes/program.mjs';
import { until } from '../../processes/until.mjs';
import { runProgram, startService } from '../../services/index.mjs';
import { locate } from '../../services/install.mjs';
import { Setting } from './setting.mjs';

const names = Array.from({ length: 1_000 }, (_, i) => `object-${String(i).padStart(4, '0')}`);
const lanes = 8;
const pageSize = 100;
const collection = '/api/v1/namespaces/default/configmaps';

class Kubectl {
  /** Commands that were repeated, because a request was under way on the node that was killed. */
  retries = 0;

  /** @param {string} kubeconfig */
  constructor(kubeconfig) {
    this.flags = [`--kubeconfig=${kubeconfig}`, `--cache-dir=${kubeconfig}.cache`];
  }

  /** @param {string[]} args @param {string} [input] */
  run(args, input) {
    return runProgram('kubectl', [...this.flags, ...args], input);
  }

  /** Creates or deletes every object. One that was acknowledged is never sent again. @param {string[]} command */
  async all(command) {
    const lane = async (/** @type {string[]} */ own) => {
      for (let left = own, attempt = 0; left.length > 0; attempt++) {
        const items = left.map((name) => ({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name }, data: { name } }));
        const list = JSON.stringify({ apiVersion: 'v1', kind: 'List', items });
        const failure = await this.run([...command, '-o', 'name', '-f', '-'], list).then(
          () => null,
          (error) => error,
        );
        if (failure === null) return;
        if (attempt === 5) throw failure;
        this.retries++;
        const done = `${failure.stdout}${failure.stderr.match(/"\S+" already exists/g)}`;
        left = left.filter((name) => !done.includes(name));
      }
    };
    await Promise.all(Array.from({ length: lanes }, (_, n) => lane(names.filter((_, i) => i % lanes === n))));
  }

  async list() {
    const template = '-o=jsonpath={range .items[*]}{.data.name}{"\\n"}{end}';
    return (await this.run(['get', 'configmaps', `--chunk-size=${pageSize}`, template])).split('\n').filter(Boolean);
  }

  /** One watch, which is never reopened. */
  async watch() {
    const { resourceVersion } = JSON.parse(await this.run(['get', '--raw', collection])).metadata;
    const args = [...this.flags, 'get', '--raw', `${collection}?watch=1&resourceVersion=${resourceVersion}`];
    const kubectl = new Program(locate('kubectl').file, args);
    /** @type {{ type: string, name: string, version: number }[]} */
    const events = [];
    createInterface(/** @type {import('node:stream').Readable} */ (kubectl.child.stdout)).on('line', (line) => {
      const { type, object } = JSON.parse(line);
      events.push({ type, name: object.metadata.name, version: Number(object.metadata.resourceVersion) });
    });
    /** @param {number} count */
    const reaches = (count) => {
      const check = () => {
        if (!kubectl.isRunning) throw new Error(`the watch ended after ${events.length} events: ${kubectl.stderr}`);
        return events.length >= count;
      };
      return until(`${count} watch events`, check, { timeoutMs: 120_000, everyMs: 20 });
    };
    return { events, reaches, stop: () => kubectl.kill() };
  }
}

/** @type {import('./setting.mjs').Part} */
export const kubeApiserver = (log) => Setting.run(['kubectl'], (setting) => check(setting, log));

/** @param {Setting} setting @param {(line: string) => void} log */
async function check(setting, log) {
  const startedAt = Date.now();
  const seconds = () => Math.round((Date.now() - startedAt) / 1_000);
  let server;
  let watch;
  try {
    // Without its cache, the server reads pages and watches objects in the nodes themselves. Other kinds still use it.
    const flags = [
      `--etcd-servers=${setting.urls}`,
      '--watch-cache-sizes=configmaps#0',
      // The default of five minutes would leave compaction untested.
      '--etcd-compaction-interval=20s',
    ];
    server = await startService('kube-apiserver', { args: () => flags });
    log(`kube-apiserver is ready after ${seconds()} s`);
    const kubectl = new Kubectl(join(server.folder, 'admin.conf'));
    watch = await kubectl.watch();
    const { events, reaches } = watch;
    const killAt = async (/** @type {number} */ count) => {
      await reaches(count);
      log(`killing the leader after ${events.length} events, at ${seconds()} s`);
      return setting.killLeader();
    };
    const [first] = await Promise.all([killAt(300), kubectl.all(['create', '--validate=false'])]);
    const listed = await kubectl.list();
    const [second] = await Promise.all([killAt(1_300), kubectl.all(['delete', '--wait=false', '--ignore-not-found'])]);
    await reaches(2 * names.length);
    const left = await kubectl.list();
    const isComplete = (/** @type {string} */ type) =>
      String(events.flatMap((event) => (event.type === type ? [event.name] : [])).sort()) === String(names);
    const checks = {
      allListed: String(listed) === String(names),
      noneLeft: left.length === 0,
      eachEventOnce: isComplete('ADDED') && isComplete('DELETED') && events.length === 2 * names.length,
      eventsInOrder: events.every(({ version }, i) => version > (events[i - 1]?.version ?? 0)),
      // A consistent list from the cache needs a progress notification.
      cachedListWorks: (await kubectl.run(['get', 'namespaces', '-o', 'name'])).includes('kube-system'),
      stillReady: (await kubectl.run(['get', '--raw', '/readyz'])) === 'ok',
    };
    return { ...checks, killed: [first, second], events: events.length, retries: kubectl.retries };
  } catch (error) {
    log(server?.log() ?? '');
    throw error;
  } finally {
    await watch?.stop();
    await server?.stop();
  }
}
