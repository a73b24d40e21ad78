import { randomBytes } from 'node:crypto';
import { resolve } from 'node:path';
import { type CertificateAndKey, createAuthority, issueCertificate, issueClientCertificate } from '@raft/security';
import { stringify } from 'yaml';
import { adminUrlOf, fileOf, type InitOptions, type PlannedNode } from './plan.js';

/** Texts by their path within the directory. */
export type Files = Readonly<Record<string, string>>;

const newKey = (): string => `${randomBytes(32).toString('hex')}\n`;

const pairOf = (path: string, { cert, key }: CertificateAndKey): Files => ({
  [`${path}.crt`]: cert,
  [`${path}.key`]: key,
});

/** Every file of a new cluster. A node's folder has neither the key of the authority nor a key of another node. */
export async function filesOf(nodes: readonly PlannedNode[], options: InitOptions): Promise<Files> {
  const authority = await createAuthority();
  const adminToken = newKey();
  const metricsToken = newKey();
  const backupKey = newKey();
  const ofNodes = nodes.map(async (node): Promise<Files> => {
    const { id, host } = node;
    const credentials = await issueCertificate({ authority, nodeId: id, hosts: [host] });
    return {
      // `raft certs renew` looks for it beside the authority.
      ...pairOf(`certs/${id}`, credentials),
      ...pairOf(`${id}/${id}`, credentials),
      [`${id}/ca.crt`]: authority.cert,
      [`${id}/admin-token`]: adminToken,
      [`${id}/metrics-token`]: metricsToken,
      [`${id}/storage-key`]: newKey(),
      [`${id}/backup-key`]: backupKey,
      [`${id}/node.yaml`]: configOf(node, nodes, options),
    };
  });
  return Object.assign(
    // First, so that git never sees a key.
    { '.gitignore': gitignore },
    { 'backup-key': backupKey, 'admin.env': environmentOf(nodes, adminToken.trim(), options) },
    pairOf('certs/ca', authority),
    pairOf('certs/admin', await issueClientCertificate({ authority, name: 'admin', role: 'admin' })),
    ...(await Promise.all(ofNodes)),
  );
}

function configOf(node: PlannedNode, nodes: readonly PlannedNode[], { clusterId }: InitOptions): string {
  const { id, bind, ports } = node;
  const file = (name: string): string => fileOf(node, name);
  const tls = { cert_file: file(`${id}.crt`), key_file: file(`${id}.key`), ca_file: file('ca.crt') };
  const consensus = {
    node_id: id,
    cluster_id: clusterId,
    bind_addr: bind,
    peers: nodes.map((peer) => ({ id: peer.id, address: peer.host, port: peer.ports.peer })),
    storage: { path: node.dataDir },
    security: { enable_mtls: true, ...tls, enable_encryption: true, encryption_key_file: file('storage-key') },
    admin_api: {
      bind_addr: bind,
      bind_port: ports.admin,
      enable_auth: true,
      api_key_file: file('admin-token'),
      tokens: [{ name: 'metrics', role: 'monitor', token_file: file('metrics-token') }],
      tls,
    },
    ...(ports.etcd !== undefined && { etcd_api: { enabled: true, bind_addr: bind, bind_port: ports.etcd, tls } }),
    backup: { encryption_key_file: file('backup-key') },
  };
  const intro = '# docs/reference/configuration.md has every key. Set backup.directory for scheduled backups.\n';
  return intro + stringify({ consensus }, { aliasDuplicateObjects: false, lineWidth: 0 });
}

function environmentOf(nodes: readonly PlannedNode[], token: string, { dir }: InitOptions): string {
  const variables = {
    RAFT_ENDPOINT: nodes.map(adminUrlOf).join(),
    RAFT_CACERT: resolve(dir, 'certs', 'ca.crt'),
    RAFT_TOKEN: token,
    RAFT_BACKUP_KEY: resolve(dir, 'backup-key'),
  };
  return Object.entries(variables)
    .map(([name, value]) => `export ${name}=${quoted(value)}\n`)
    .join('');
}

/** One word of a POSIX shell. */
export const quoted = (text: string): string =>
  /^[\w./:,@-]+$/.test(text) ? text : `'${text.replaceAll("'", "'\\''")}'`;

export const gitignore = '# Keys and tokens of a cluster.\n*\n';
