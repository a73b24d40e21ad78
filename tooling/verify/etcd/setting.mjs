import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { Cluster } from '../../processes/cluster.mjs';
import { until } from '../../processes/until.mjs';
import { runProgram } from '../../services/index.mjs';
import { install, locate } from '../../services/install.mjs';

/**
 * One program's check. It fails if it throws, or if one of its figures is false.
 * @typedef {(log: (line: string) => void) => Promise<Record<string, unknown>>} Part
 */

/** Three nodes that serve etcd's protocol, and a folder for the program that uses them. */
export class Setting {
  /** @param {Cluster<import('../../bench/service/member.mjs').MemberMethods>} cluster @param {string} folder @param {string} scheme */
  constructor(cluster, folder, scheme) {
    this.cluster = cluster;
    this.folder = folder;
    this.hosts = cluster.places.map(({ etcdPort }) => `127.0.0.1:${etcdPort}`);
    this.urls = this.hosts.map((host) => `${scheme}://${host}`);
  }

  /**
   * Installs the programs, runs `use`, and removes the nodes and the folder.
   * @template T
   * @param {import('../../services/catalog.mjs').ProgramName[]} programs
   * @param {(setting: Setting) => Promise<T>} use
   * @param {(folder: string) => Promise<object>} [tlsOf] gives the keys of `etcd_api` for a port with TLS
   */
  static async run(programs, use, tlsOf) {
    for (const name of programs) await install(name);
    const folder = mkdtempSync(join(tmpdir(), 'raft-etcd-'));
    const member = new URL('../../bench/service/member.mjs', import.meta.url);
    /** @type {Setting | undefined} */
    let setting;
    try {
      const settings = { start: 'joinCluster without a thread', servesEtcd: true, etcdApi: await tlsOf?.(folder) };
      setting = new Setting(await Cluster.start(member, { settings }), folder, tlsOf ? 'https' : 'http');
      const result = await use(setting);
      // This throws if a node has ended by itself.
      await setting.cluster.leader();
      return result;
    } catch (error) {
      const ended =
        setting?.cluster.ids.map((id) => setting?.cluster.member(id)).filter((one) => !one?.isRunning) ?? [];
      for (const one of ended) console.error(`${one?.name} has ended by itself:`, await one?.exited);
      throw error;
    } finally {
      await setting?.cluster.stop();
      rmSync(folder, { recursive: true, force: true });
    }
  }

  /** @param {string} line its arguments, separated by spaces */
  etcdctl(line, endpoints = this.urls) {
    return runProgram('etcdctl', [
      `--endpoints=${endpoints}`,
      '--command-timeout=30s',
      '--dial-timeout=30s',
      ...line.split(' '),
    ]);
  }

  /** Enables Auth with the users `root` and `app`, whose passwords are their names. `app` may use only `prefix`. @param {string} prefix */
  async confine(prefix) {
    const root = ['user add root:root', 'user grant-role root root'];
    const app = ['role add app', `role grant-permission app --prefix readwrite ${prefix}`, 'user add app:app'];
    for (const line of [...root, ...app, 'user grant-role app app', 'auth enable']) await this.etcdctl(line);
  }

  /** Kills the leader, and starts it again after `meanwhile`. Returns its id. @param {() => Promise<unknown>} [meanwhile] */
  async killLeader(meanwhile) {
    const leader = await this.cluster.leader();
    await this.cluster.kill(leader);
    await meanwhile?.();
    await this.cluster.start(leader);
    // Until it is back, another kill would take the majority.
    const url = this.urls[this.cluster.places.findIndex(({ id }) => id === leader)];
    await until(`${leader} is ready`, async () => (await fetch(`${url}/readyz`).catch(() => undefined))?.ok);
    return leader;
  }
}

/** The environment in which `python` finds the modules of Debian's packages. @param {'patroni' | 'etcd3gw'} name */
export function pythonEnvironment(name) {
  const { file } = locate(name);
  const modules = name === 'patroni' ? join(dirname(file), '../lib/python3/dist-packages') : dirname(file);
  return { ...process.env, PYTHONPATH: modules, PYTHONDONTWRITEBYTECODE: '1' };
}
