import { consul } from './servers/consul.mjs';
import { dns } from './servers/dns.mjs';
import { etcd } from './servers/etcd.mjs';
import { kubeApiserver } from './servers/kube-apiserver.mjs';
import { nginx } from './servers/nginx.mjs';
import { pgbouncer } from './servers/pgbouncer.mjs';
import { postgres } from './servers/postgres.mjs';
import { prometheus } from './servers/prometheus.mjs';
import { redis } from './servers/redis.mjs';

/**
 * Where an instance runs.
 * @typedef {object} Place
 * @property {string} folder  Its data and its files; the working directory of the server.
 * @property {readonly number[]} ports  As many free ports of 127.0.0.1 as the server asked for.
 */

/**
 * A program's file, and the environment that it needs. `loader` goes before the file in its command.
 * @typedef {{ file: string, env: NodeJS.ProcessEnv, loader?: [string, ...string[]] }} Located
 */

/**
 * @typedef {object} Server
 * @property {number} ports  How many it listens on; clients use the first.
 * @property {boolean} [refusesRoot]  Run as another user where this process is root.
 * @property {(place: Place) => string} url  What a client is given.
 * @property {(place: Place) => Record<string, string>} [files]  Written into the folder before the first start.
 * @property {(place: Place) => string[]} args
 * @property {(program: Located) => string[]} [prepare]  A command that is run in the folder before the first start.
 * @property {(place: Place, program: Located) => Promise<boolean>} isReady
 * @property {NodeJS.Signals} [stopSignal]  What ends it in an orderly way. Default SIGTERM.
 */

/**
 * @typedef {object} Program
 * @property {string[]} packages  Of Debian; the libraries that they need come along. A server that needs a newer C library
 *   than the machine may have lists `libc6` too, and runs under that library's loader.
 * @property {string} suite  The release of Debian that they are taken from: the same versions on every machine. Or
 *   `conda-forge`, for packages of that channel.
 * @property {string} executable  Its path in the packages, which is also where a machine that has them installed has it.
 * @property {boolean} [anyVersion]  Whichever the machine has already will do.
 * @property {boolean} [isScript]  It is no binary, and runs on `python`.
 * @property {boolean} [onDemand]  Only a long check needs it, so it is installed only by name.
 * @property {Server} [server]  Absent for a mere command.
 */

const etcd35 = { packages: ['etcd-server', 'etcd-client'], suite: 'trixie' };
const kubernetes = { packages: ['kubernetes-server=1.34', 'kubernetes-client=1.34'], suite: 'conda-forge' };
const script = { suite: 'trixie', isScript: true, onDemand: true };
/** What Patroni and etcd3gw import. Debian's builds of some would need Debian's own Python. */
const pythonLibraries =
  'psycopg2 psutil pyyaml click python-dateutil prettytable dnspython requests pbr setuptools wrapt'.split(' ');

/** Everything that can be installed. */
export const catalog = Object.freeze({
  postgres: {
    // The JIT, which is on by default, loads LLVM.
    packages: ['postgresql-15', 'postgresql-client-15', 'libllvm14', 'libz3-4'],
    suite: 'bookworm',
    executable: 'usr/lib/postgresql/15/bin/postgres',
    server: postgres,
  },
  // The first suite whose PgBouncer passes prepared statements on in transaction mode.
  pgbouncer: { packages: ['pgbouncer', 'libc6'], suite: 'trixie', executable: 'usr/sbin/pgbouncer', server: pgbouncer },
  etcd: { packages: ['etcd-server'], suite: 'bookworm', executable: 'usr/bin/etcd', server: etcd },
  // The reference for @raft/etcd-api, and its command-line client.
  'etcd-3.5': { ...etcd35, executable: 'usr/bin/etcd', server: etcd },
  etcdctl: { ...etcd35, executable: 'usr/bin/etcdctl' },
  // For `npm run verify -- current-etcd`. This suite keeps changing, so CI does not depend on it.
  'etcd-current': {
    packages: ['etcd-server', 'libc6'],
    suite: 'sid',
    executable: 'usr/bin/etcd',
    server: etcd,
    onDemand: true,
  },
  // The last suite that has it.
  consul: { packages: ['consul'], suite: 'bullseye', executable: 'usr/bin/consul', server: consul },
  dns: { packages: ['bind9'], suite: 'bookworm', executable: 'usr/sbin/named', server: dns },
  prometheus: { packages: ['prometheus'], suite: 'bookworm', executable: 'usr/bin/prometheus', server: prometheus },
  promtool: { packages: ['prometheus'], suite: 'bookworm', executable: 'usr/bin/promtool' },
  nginx: { packages: ['nginx'], suite: 'bookworm', executable: 'usr/sbin/nginx', server: nginx },
  // For the benchmark of jobs.
  redis: {
    packages: ['redis-server', 'redis-tools'],
    suite: 'bookworm',
    executable: 'usr/bin/redis-server',
    server: redis,
  },
  'kube-apiserver': { ...kubernetes, executable: 'bin/kube-apiserver', server: kubeApiserver },
  'kube-controller-manager': { ...kubernetes, executable: 'bin/kube-controller-manager' },
  kubectl: { ...kubernetes, executable: 'bin/kubectl' },
  // The programs of `npm run verify -- etcd`.
  kubeadm: { ...kubernetes, executable: 'bin/kubeadm' },
  coredns: { packages: ['coredns=1.8'], suite: 'conda-forge', executable: 'bin/coredns', onDemand: true },
  patroni: { ...script, packages: ['patroni', 'python3-etcd'], executable: 'usr/bin/patroni' },
  etcd3gw: {
    ...script,
    packages: ['python3-etcd3gw', 'python3-futurist', 'python3-debtcollector'],
    executable: 'usr/lib/python3/dist-packages/etcd3gw',
  },
  python: {
    packages: ['python=3.12', ...pythonLibraries],
    suite: 'conda-forge',
    executable: 'bin/python3',
    onDemand: true,
  },
  grpcurl: { packages: ['grpcurl=1.9.3'], suite: 'conda-forge', executable: 'bin/grpcurl' },
  sqlite3: { packages: ['sqlite=3'], suite: 'conda-forge', executable: 'bin/sqlite3' },
  helm: { packages: ['kubernetes-helm=4'], suite: 'conda-forge', executable: 'bin/helm' },
  chromium: {
    packages: ['chromium', 'chromium-common'],
    suite: 'bookworm',
    executable: 'usr/lib/chromium/chromium',
    anyVersion: true,
  },
});

/** @typedef {keyof typeof catalog} ProgramName */
/** @typedef {Exclude<ProgramName, 'chromium' | 'coredns' | 'etcd3gw' | 'etcdctl' | 'grpcurl' | 'helm' | 'kubeadm' | 'kube-controller-manager' | 'kubectl' | 'patroni' | 'promtool' | 'python' | 'sqlite3'>} ServiceName */

export const programNames = /** @type {ProgramName[]} */ (Object.keys(catalog));
