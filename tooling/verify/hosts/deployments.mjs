/** The ways in which the manual deploys a cluster. Each adds a replica, and returns once its processes are started. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { replica } from './site.mjs';

/** @typedef {import('./site.mjs').Site} Site */

const secret = 'a-secret-for-three-test-hosts-0123456789';
const token = 'a-token-for-the-replica-0123456789';

/** @param {Site} site @param {string} host */
export const dataOf = (site, host) => join(site.network.folderOf(host), 'data');

/**
 * Applications that call `joinCluster`. By default they know each other by name.
 * @param {Site} site
 * @param {object} [options]
 * @param {(host: string) => string} [options.addressOf]
 * @param {import('@raft/config').Config['discovery']} [options.discovery] instead of `peers`
 * @param {(host: string) => Partial<import('@raft/config').Config>} [options.configOf]
 * @param {string} [options.adminAddress] on which the members serve the replica
 */
export function deployMembers(
  site,
  { addressOf = (host) => host, discovery, configOf, adminAddress = '0.0.0.0' } = {},
) {
  const peers = site.members.map((host) => `${host}=${addressOf(host)}:7000`);
  for (const id of site.members) {
    site.deployApplication(id, {
      id,
      ...(discovery === undefined ? { peers } : { discovery, bootstrapExpect: peers.length }),
      dir: dataOf(site, id),
      secret,
      adminPort: 8080,
      config: {
        admin_api: { bind_addr: adminAddress, enable_auth: true, tokens: [{ token, role: 'write' }] },
        observability: { logging: { level: 'info', audit: 'denied' } },
        ...configOf?.(id),
      },
    });
  }
  site.deployApplication(replica, { endpoints: site.members.map((host) => `http://${addressOf(host)}:8080`), token });
}

/** `raft start` with the configuration of deploy/compose. @param {Site} site */
export async function deployCompose(site) {
  await site.addHosts(['node-1', 'node-2', 'node-3']);
  const text = readFileSync(join(site.plan.checkout, 'deploy/compose/node.yaml'), 'utf8');
  const certs = join(site.network.folderOf(replica), 'certs');
  await site.raft(replica, ['certs', 'init', '--dir', certs]).succeeds();
  await site.raft(replica, ['certs', 'issue', 'admin', ...site.members, '--dir', certs]).succeeds();
  for (const host of site.members) {
    const folder = site.network.folderOf(host);
    writeFileSync(
      join(folder, 'node.yaml'),
      text.replace('/var/lib/raft', folder).replaceAll('/run/raft/certs', certs),
    );
    site.deployServer(host, 'node.yaml', { NODE_ID: host, CLUSTER_SECRET: secret, RAFT_TOKEN: token });
  }
  const tls = { ca: readFileSync(join(certs, 'ca.crt'), 'utf8') };
  site.deployApplication(replica, { endpoints: site.members.map((host) => `${host}:8080`), token, tls });
}

/** `raft init` on the replica's host, and `raft start` with its files. Returns the variables of admin.env. @param {Site} site */
export async function deployInitialized(site) {
  await site.raft(replica, ['init', ...site.members]).succeeds();
  const files = join(site.network.folderOf(replica), 'raft-cluster');
  for (const [i, host] of site.members.entries()) {
    const folder = join(files, `n${i + 1}`);
    const file = join(folder, 'node.yaml');
    writeFileSync(file, readFileSync(file, 'utf8').replace(/\/(etc|var\/lib)\/raft/g, folder));
    site.deployServer(host, file);
  }
  const exported = readFileSync(join(files, 'admin.env'), 'utf8').matchAll(/^export (\w+)=(.*)$/gm);
  /** @type {Record<string, string>} */
  const env = Object.fromEntries([...exported].map(([, name, value]) => [name, value]));
  const { RAFT_ENDPOINT: endpoints = '', RAFT_TOKEN = '', RAFT_CACERT = '' } = env;
  site.deployApplication(replica, { endpoints, token: RAFT_TOKEN, tls: { ca: readFileSync(RAFT_CACERT, 'utf8') } });
  return env;
}

/** Makes the hosts, deploys members on them, and waits until all write. @param {Site} site @param {Parameters<typeof deployMembers>[1]} [options] */
export async function startMembers(site, options) {
  await site.addHosts();
  deployMembers(site, options);
  await site.resumes('first start');
}
