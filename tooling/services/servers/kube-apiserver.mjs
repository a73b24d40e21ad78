import { generateKeyPairSync } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { request } from 'node:https';
import { join } from 'node:path';

const adminToken = 'admin-token';

/** The server writes its own certificate, with its authority. @param {string} folder */
export const caFileIn = (folder) => join(folder, 'certs', 'apiserver.crt');

/**
 * A request as the administrator. Rejects unless it succeeds.
 * @param {import('../catalog.mjs').Place} place
 * @param {string} method
 * @param {string} path
 * @param {unknown} [body] for PATCH, a merge patch
 * @returns {Promise<string>}
 */
export function adminRequest({ folder, ports: [port] }, method, path, body) {
  const type = method === 'PATCH' ? 'application/merge-patch+json' : 'application/json';
  const json = body === undefined ? '' : JSON.stringify(body);
  const headers = {
    authorization: `Bearer ${adminToken}`,
    'content-type': type,
    'content-length': Buffer.byteLength(json),
  };
  return new Promise((resolve, reject) => {
    const options = { host: '127.0.0.1', port, method, path, headers, ca: readFileSync(caFileIn(folder)) };
    const sent = request({ ...options, signal: AbortSignal.timeout(30_000) }, (response) => {
      const status = response.statusCode ?? 0;
      response.toArray().then((chunks) => {
        const text = Buffer.concat(chunks).toString();
        if (status < 300) resolve(text);
        else reject(Object.assign(new Error(`${method} ${path}: ${status} ${text}`), { status }));
      }, reject);
    });
    sent.on('error', reject).end(json);
  });
}

/** @param {import('../catalog.mjs').Place} place @param {object} user @param {string} namespace */
export function kubeconfigText(place, user = { token: adminToken }, namespace = 'default') {
  const cluster = { server: kubeApiserver.url(place), 'certificate-authority': caFileIn(place.folder) };
  return JSON.stringify({
    apiVersion: 'v1',
    kind: 'Config',
    'current-context': 'test',
    contexts: [{ name: 'test', context: { cluster: 'test', user: 'test', namespace } }],
    clusters: [{ name: 'test', cluster }],
    users: [{ name: 'test', user }],
  });
}

/** With RBAC and dual-stack Services. The caller adds `--etcd-servers`. @type {import('../catalog.mjs').Server} */
export const kubeApiserver = {
  ports: 1,
  url: ({ ports: [port] }) => `https://127.0.0.1:${port}`,
  files: (place) => ({
    'tokens.csv': `${adminToken},admin,admin,system:masters\n`,
    'admin.conf': kubeconfigText(place),
    'accounts.key': String(
      generateKeyPairSync('ec', { namedCurve: 'P-256' }).privateKey.export({ type: 'sec1', format: 'pem' }),
    ),
  }),
  args: (place) => [
    ...['--bind-address=127.0.0.1', `--secure-port=${place.ports[0]}`, '--cert-dir=certs'],
    // The reconciler rejects a loopback address.
    ...['--advertise-address=127.0.0.1', '--endpoint-reconciler-type=none'],
    // As kubeadm sets it. By default, every request is allowed.
    ...['--token-auth-file=tokens.csv', '--authorization-mode=RBAC'],
    ...[`--service-account-issuer=${kubeApiserver.url(place)}`, '--service-account-key-file=accounts.key'],
    ...['--service-account-signing-key-file=accounts.key', '--service-cluster-ip-range=10.96.0.0/24,fd00:96::/112'],
    // It needs progress notifications, which etcd 3.4.23 lacks.
    '--feature-gates=SizeBasedListCostEstimate=false',
  ],
  async isReady(place) {
    if (!existsSync(caFileIn(place.folder))) return false;
    return (await adminRequest(place, 'GET', '/readyz').catch(() => '')) === 'ok';
  },
  // It waits for open watches otherwise.
  stopSignal: 'SIGKILL',
};
