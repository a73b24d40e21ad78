/** kube-apiserver on three nodes. kubectl creates, lists, watches and deletes 1,000 objects, and the leader is killed twice. */
import { spawn } from 'node:child_process';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import { WorkerProcess } from '../../bench/lib/worker-process.mjs';
import { runProgram, startService } from '../../services/index.mjs';
import { locate } from '../../services/install.mjs';
import { freePorts } from '../../services/ports.mjs';

const names = Array.from({ length: 1_000 }, (_, i) => `object-${String(i).padStart(4, '0')}`);
const lanes = 8;
const pageSize = 100;
const collection = '/api/v1/namespaces/default/configmaps';

/** @param {string} what @param {() => unknown} holds */
async function until(what, holds) {
  for (const deadline = Date.now() + 120_000; !(await holds()); await sleep(20)) {
    if (Date.now() > deadline) throw new Error(`timed out waiting for ${what}`);
  }
}

class Nodes {
  /** @type {WorkerProcess<import('../../bench/service/member.mjs').MemberMethods>[]} */
  members = [];

  /** @param {string} folder @param {number[]} ports three each for Raft, the admin API and etcd's protocol */
  constructor(folder, ports) {
    this.folder = folder;
    this.ports = ports;
  }

  /** @param {number} i */
  async start(i) {
    const [adminPort = 0, etcdPort = 0] = [this.ports[3 + i], this.ports[6 + i]];
    const peers = this.ports.slice(0, 3).map((port, n) => `n${n}=127.0.0.1:${port}`);
    this.members[i] = new WorkerProcess(`n${i}`, new URL('../../bench/service/member.mjs', import.meta.url));
    await this.members[i].call('start', { id: `n${i}`, peers, dir: join(this.folder, `n${i}`), adminPort, etcdPort });
  }

  /** Kills the leader with SIGKILL, and starts it again. */
  async killLeader() {
    let leader = -1;
    await until('a leader', async () => {
      leader = (await Promise.all(this.members.map((member) => member.call('isLeader')))).indexOf(true);
      return leader >= 0;
    });
    await this.members[leader]?.kill();
    await this.start(leader);
    return `n${leader}`;
  }
}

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
    const child = spawn(locate('kubectl').file, args, { stdio: ['ignore', 'pipe', 'inherit'] });
    /** @type {{ type: string, name: string, version: number }[]} */
    const events = [];
    createInterface(child.stdout).on('line', (line) => {
      const { type, object } = JSON.parse(line);
      events.push({ type, name: object.metadata.name, version: Number(object.metadata.resourceVersion) });
    });
    /** @param {number} count */
    const reaches = (count) =>
      until(`${count} watch events`, () => {
        if (child.exitCode !== null) throw new Error(`the watch ended after ${events.length} events`);
        return events.length >= count;
      });
    return { events, reaches, stop: () => child.kill() };
  }
}

/** @param {{ log: (line: string) => void }} context */
export async function run({ log }) {
  const startedAt = Date.now();
  const seconds = () => Math.round((Date.now() - startedAt) / 1_000);
  const nodes = new Nodes(await mkdtemp(join(tmpdir(), 'raft-verify-etcd-')), await freePorts(9));
  let server;
  let watch;
  try {
    await Promise.all([0, 1, 2].map((i) => nodes.start(i)));
    const urls = nodes.ports.slice(6).map((port) => `http://127.0.0.1:${port}`);
    // Without its cache, the server reads pages and watches objects in the nodes themselves. Other kinds still use it.
    const flags = [`--etcd-servers=${urls}`, '--watch-cache-sizes=configmaps#0', '--etcd-compaction-interval=20s'];
    server = await startService('kube-apiserver', { args: () => flags });
    log(`kube-apiserver is ready after ${seconds()} s`);
    const kubectl = new Kubectl(join(server.folder, 'admin.conf'));
    watch = await kubectl.watch();
    const { events, reaches } = watch;
    const killAt = async (/** @type {number} */ count) => {
      await reaches(count);
      log(`killing the leader after ${events.length} events, at ${seconds()} s`);
      return nodes.killLeader();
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
    const figures = { killed: [first, second], events: events.length, retries: kubectl.retries, seconds: seconds() };
    return { passed: Object.values(checks).every(Boolean), ...checks, ...figures };
  } catch (error) {
    log(server?.log() ?? '');
    throw error;
  } finally {
    watch?.stop();
    await server?.stop();
    await Promise.all(nodes.members.map((member) => member.kill()));
    await rm(nodes.folder, { recursive: true, force: true });
  }
}
