import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { createAuthority, issueCertificate, issueClientCertificate } from '@raft/security';
import { Program } from '../../processes/program.mjs';
import { runProgram } from '../../services/index.mjs';
import { locate } from '../../services/install.mjs';
import { Setting } from './setting.mjs';

/** The node's own certificate names no role. @param {string} folder */
async function tlsOf(folder) {
  const authority = await createAuthority();
  const node = await issueCertificate({ authority, nodeId: 'node', hosts: ['127.0.0.1'] });
  const client = await issueClientCertificate({ authority, name: 'kube-apiserver', role: 'write' });
  for (const [name, { cert, key }] of Object.entries({ ca: authority, node, client })) {
    writeFileSync(join(folder, `${name}.crt`), cert);
    writeFileSync(join(folder, `${name}.key`), key, { mode: 0o600 });
  }
  const [cert_file, key_file, ca_file] = ['node.crt', 'node.key', 'ca.crt'].map((name) => join(folder, name));
  return { tls: { cert_file, key_file, ca_file } };
}

/** The preflight checks for an external etcd, over mutual TLS. @type {import('./setting.mjs').Part} */
export const kubeadm = () =>
  Setting.run(
    ['kubeadm'],
    async ({ folder, urls }) => {
      const version = (await runProgram('kubeadm', ['version', '-o', 'short'])).trim().replace(/[-+].*/, '');
      /** @param {string} name of the client's certificate */
      const preflight = (name) => {
        const [caFile, certFile, keyFile] = ['ca.crt', `${name}.crt`, `${name}.key`].map((file) => join(folder, file));
        const apiVersion = 'kubeadm.k8s.io/v1beta4';
        // With a version, a name and a socket of its own it looks nothing up. The address is never dialled, and must not be loopback.
        const nodeRegistration = { name: 'localhost', criSocket: `unix://${join(folder, 'no-runtime.sock')}` };
        const documents = [
          { kind: 'InitConfiguration', nodeRegistration, localAPIEndpoint: { advertiseAddress: '192.0.2.1' } },
          {
            kind: 'ClusterConfiguration',
            kubernetesVersion: version,
            etcd: { external: { endpoints: urls, caFile, certFile, keyFile } },
          },
        ];
        const config = join(folder, 'kubeadm.yaml');
        writeFileSync(config, documents.map((one) => JSON.stringify({ apiVersion, ...one })).join('\n---\n'));
        // This machine is no Kubernetes node, so every check that fails is only printed.
        const args = ['init', 'phase', 'preflight', `--config=${config}`, '--dry-run', '--ignore-preflight-errors=all'];
        const env = { ...process.env, KUBEADM_INIT_DRYRUN_DIR: folder };
        return new Program(locate('kubeadm').file, args, { env, timeout: 120_000 }).succeeds();
      };
      return {
        version,
        acceptsEtcd: !/ExternalEtcd/.test(await preflight('client')),
        // Otherwise the check above could pass without having run.
        failsWithoutRole: /ExternalEtcdVersion/.test(await preflight('node')),
      };
    },
    tlsOf,
  );
