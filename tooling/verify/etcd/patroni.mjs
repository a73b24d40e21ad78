import { chownSync, existsSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { killFamily } from '../../processes/family.mjs';
import { freePorts } from '../../processes/ports.mjs';
import { Program } from '../../processes/program.mjs';
import { until } from '../../processes/until.mjs';
import { runPostgresTool } from '../../services/index.mjs';
import { locate } from '../../services/install.mjs';
import { nobody, privileges } from '../../services/privileges.mjs';
import { pythonEnvironment, Setting } from './setting.mjs';

/** The shortest lease of its primary that Patroni allows, in seconds. */
const ttl = 20;
const isRoot = process.getuid?.() === 0;

/** One Patroni with its PostgreSQL. */
class Server {
  isKilled = false;

  /** @param {Setting} setting @param {string} name @param {number[]} ports */
  constructor({ folder, hosts }, name, [apiPort, port]) {
    const postgres = locate('postgres');
    const [api, database] = [`127.0.0.1:${apiPort}`, `127.0.0.1:${port}`];
    this.name = name;
    this.api = api;
    this.port = String(port);
    this.data = join(folder, name);
    const config = {
      scope: 'check',
      name,
      restapi: { listen: api, connect_address: api },
      etcd3: { hosts, username: 'app', password: 'app' },
      watchdog: { mode: 'off' },
      bootstrap: { dcs: { ttl, loop_wait: 2, retry_timeout: 9 }, initdb: ['no-locale', 'no-sync', { auth: 'trust' }] },
      postgresql: {
        listen: database,
        connect_address: database,
        data_dir: this.data,
        bin_dir: dirname(postgres.file),
        pgpass: `${this.data}.pgpass`,
        authentication: { superuser: { username: 'postgres' }, replication: { username: 'replicator' } },
        parameters: { unix_socket_directories: '', shared_buffers: '16MB', fsync: 'off' },
        basebackup: { checkpoint: 'fast' },
      },
    };
    writeFileSync(`${this.data}.yml`, JSON.stringify(config));
    const [file = '', ...args] = [
      ...privileges(isRoot),
      locate('python').file,
      locate('patroni').file,
      `${this.data}.yml`,
    ];
    const env = { ...pythonEnvironment('patroni'), ...postgres.env, HOME: folder };
    this.program = new Program(file, args, { cwd: folder, env });
  }

  /** @returns {Promise<{ role?: string, state?: string, timeline?: number, replication_state?: string, patroni?: { version: string } }>} */
  async status() {
    if (!this.program.isRunning) throw new Error(`${this.name} has ended`);
    const answer = await fetch(`http://${this.api}/patroni`).catch(() => undefined);
    return Object(await answer?.json());
  }

  /** @param {string} statement */
  async sql(statement) {
    return (
      await runPostgresTool('psql', ['-h', '127.0.0.1', '-p', this.port, '-U', 'postgres', '-Atc', statement])
    ).trim();
  }

  /** As a crash of its machine would. Patroni detaches PostgreSQL, which therefore does not end with it. */
  async kill() {
    if (this.isKilled) return;
    this.isKilled = true;
    const exited = this.program.kill();
    const pidFile = join(this.data, 'postmaster.pid');
    if (existsSync(pidFile)) await killFamily(Math.abs(Number.parseInt(readFileSync(pidFile, 'utf8'), 10)));
    // PostgreSQL shares its output, so this comes last.
    await exited;
  }
}

/** Two PostgreSQL servers under Patroni, which logs in as a user that has only its prefix. @type {import('./setting.mjs').Part} */
export const patroni = (log) =>
  Setting.run(['python', 'patroni', 'postgres', 'etcdctl'], async (setting) => {
    if (isRoot) chownSync(setting.folder, nobody, nobody);
    await setting.confine('/service/');
    const ports = await freePorts(4);
    const servers = ['a', 'b'].map((name, i) => new Server(setting, name, ports.slice(2 * i)));
    const find = (/** @type {string} */ what, /** @type {Server[]} */ among, /** @type {object} */ wanted) => {
      const has = async (/** @type {Server} */ server) => {
        const status = await server.status();
        return Object.entries(wanted).every(([name, value]) => Reflect.get(status, name) === value);
      };
      const found = async () => among[(await Promise.all(among.map(has))).indexOf(true)];
      return until(what, found, { timeoutMs: 180_000, everyMs: 500 });
    };
    try {
      const replica = await find('a replica streams', servers, { replication_state: 'streaming' });
      const primary = await find('there is a primary', servers, { role: 'primary' });
      await primary.sql('create table rows (n serial)');
      let [rows, keptOnePrimary] = [0, true];
      const writeFor = async (/** @type {number} */ seconds) => {
        for (const end = Date.now() + seconds * 1_000; Date.now() < end; await sleep(500)) {
          await primary.sql('insert into rows default values');
          rows++;
          keptOnePrimary &&= (await replica.sql('select pg_is_in_recovery()')) === 't';
        }
      };
      const killed = [];
      // The first time for longer than the primary's lease, which must therefore be renewed through the other nodes.
      for (const seconds of [ttl + 5, 5]) killed.push(await setting.killLeader(() => writeFor(seconds)));
      await writeFor(5);
      const { timeline, patroni: about } = await primary.status();
      const count = () => replica.sql('select count(*) from rows');
      await until('the replica has all rows', async () => Number(await count()) === rows);
      log(`killing the primary, after ${rows} writes while ${killed.join(' and ')} were killed`);
      await primary.kill();
      const killedAt = Date.now();
      await find('the replica is promoted', [replica], { role: 'primary', state: 'running', timeline: 2 });
      const failoverSeconds = Math.round((Date.now() - killedAt) / 1_000);
      await replica.sql('insert into rows default values');
      const leader = await setting.etcdctl('--user=app:app get /service/check/leader --print-value-only');
      const failedOver = leader === `${replica.name}\n` && Number(await count()) === rows + 1;
      return {
        version: about?.version,
        killed,
        keptOnePrimary,
        neverDemoted: timeline === 1,
        failedOver,
        failoverSeconds,
      };
    } catch (error) {
      for (const { name, program } of servers) log(`${name}:\n${program.output.slice(-2_000)}`);
      throw error;
    } finally {
      await Promise.all(servers.map((server) => server.kill()));
    }
  });
