import { randomBytes } from 'node:crypto';
import { readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { freePorts } from '../../processes/ports.mjs';
import { Program } from '../../processes/program.mjs';
import { packages } from '../../scripts/lib/packages.mjs';
import { tarballName } from '../../scripts/lib/tarballs.mjs';
import { root } from '../../scripts/lib/workspace.mjs';
import { serveRecords, startService } from '../../services/index.mjs';
import { startKubernetes } from '../../services/kubernetes.mjs';
import { Project } from './project.mjs';

/** @typedef {import('../../scripts/lib/packages.mjs').Package} Package */
/** @typedef {{ env: Record<string, string>, stop?: () => Promise<unknown> }} Surroundings */

/**
 * What a package's README says to install, and the program of its quick start, if it has one.
 * @param {Package} source
 */
export function readmeOf({ folder, manifest }) {
  const text = readFileSync(join(root, 'packages', folder, 'README.md'), 'utf8');
  const needs = /^Needs .*?(?=^The packages are not)/ms.exec(text)?.[0] ?? '';
  // RocksDB is for another quick start than the printed one.
  const named = [...needs.replace(/, and for RocksDB `[^`]+`/, '').matchAll(/`([^`]+)`/g)].map(([, name = '']) => name);
  const section = text.split('## Quick start')[1]?.split('\n## ')[0] ?? '';
  const block = (/** @type {string} */ language) => new RegExp(`\`\`\`${language}\\n([^]*?)\`\`\``).exec(section)?.[1];
  return {
    names: [...new Set([manifest.name, ...named])],
    program: block('ts'),
    /** The program uses names that it does not declare, or decorators, which `verify -- service nest` compiles. */
    isFragment: section.includes('<!-- context:') || /^@\w+\(/m.test(section),
    block,
  };
}

/**
 * The servers that a quick start talks to.
 * @type {Record<string, (ports: number[], readme: ReturnType<typeof readmeOf>) => Promise<Surroundings>>}
 */
const surroundings = {
  'discovery-consul': () => withService('consul', 'CONSUL_URL'),
  'discovery-etcd': () => withService('etcd', 'ETCD_URL'),
  'storage-postgres': () => withService('postgres', 'DATABASE_URL'),
  async 'discovery-dns'(ports, { block }) {
    const server = await startService('dns');
    const zone = (block('zone') ?? '').replaceAll(/700(\d)/g, (_, n) => String(ports[n - 1]));
    await serveRecords(server, zone.trim().split('\n'));
    return { env: { DNS_SERVER: server.url }, stop: () => server.stop() };
  },
  async 'discovery-k8s'([port = 0]) {
    const api = await startKubernetes();
    await api.serve('orders', [{ name: 'orders-0', ip: '127.0.0.1' }], { port, addressType: 'FQDN' });
    return { env: { KUBECONFIG: api.kubeconfig, REPLICAS: '1' }, stop: () => api.stop() };
  },
  async client([port = 0]) {
    const cli = join(root, 'packages/cli/dist/cli.js');
    const dev = new Program(process.execPath, [cli, 'dev', '--nodes=1', `--port=${port}`]);
    return { env: { RAFT_ENDPOINT: `127.0.0.1:${port}` }, stop: () => dev.kill('SIGTERM') };
  },
  config: async () => ({ env: { RAFT_BIND_PORT: '0', RAFT_ADMIN_API__BIND_PORT: '0' } }),
  security: async () => ({ env: { RAFT_ENCRYPTION_KEY: randomBytes(32).toString('hex') } }),
};

/** @param {import('../../services/catalog.mjs').ServiceName} name @param {string} variable */
async function withService(name, variable) {
  const server = await startService(name);
  return { env: { [variable]: server.url }, stop: () => server.stop() };
}

/**
 * Installs the packages that a README names and no others, and runs its quick start. Of a fragment, only the imports run.
 * @param {import('./routes.mjs').Route} route
 * @param {Package} source
 */
export async function runReadme({ site, manager }, source) {
  const readme = readmeOf(source);
  const project = new Project(site, `readme-${source.folder}-${manager}`);
  // A registry would bring base as a dependency.
  const specs = [...new Set(['@raft/base', ...readme.names])].map((name) => {
    const own = packages.get(name);
    return own === undefined ? name : join(site.vendor, tarballName(own));
  });
  await project.run(`${manager} add --ignore-scripts ${specs.join(' ')}`);
  const { program = '' } = readme;
  // Some quick starts serve until they are stopped.
  const printed = readme.isFragment ? (program.match(/^import .*/gm) ?? []).join('\n') : program;
  project.write('quick.mts', `${printed}\n${/\.listen\(/.test(printed) ? '' : 'process.exit();\n'}`);
  project.write('node-1.yaml', readme.block('yaml') ?? '');
  const ports = await freePorts(3);
  const { env = {}, stop } = (await surroundings[source.folder]?.(ports, readme)) ?? {};
  Object.assign(project.env, { PORTS: ports.join(), PORT: String(ports[0]) }, env);
  await project.run('node quick.mts').finally(stop);
  rmSync(project.folder, { recursive: true });
}
