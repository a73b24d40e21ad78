import { access, constants, stat } from 'node:fs/promises';
import { valueAt } from '../path.js';
import type { ResolvedConfig } from '../schema/config.js';
import type { Finding, Layer } from '../sources/layer.js';
import { printablePath } from '../values/secret.js';

const tlsKeys = (group: string): string[] => ['cert_file', 'key_file', 'ca_file'].map((name) => `${group}.${name}`);

/** The certificates and other files that a node would open at its start, and that cannot be read on this machine. */
export async function unreadableFiles(config: ResolvedConfig, given: Layer): Promise<Finding[]> {
  const keys = [
    ...(config.security.enable_tls || config.security.enable_mtls ? tlsKeys('security') : []),
    ...(config.admin_api.enabled ? tlsKeys('admin_api.tls') : []),
    ...(config.etcd_api.enabled ? tlsKeys('etcd_api.tls') : []),
    'security.crl_file',
    ...(config.admin_api.enabled ? ['admin_api.tls.crl_file'] : []),
    ...(config.etcd_api.enabled ? ['etcd_api.tls.crl_file'] : []),
    ...tlsKeys('discovery'),
    'discovery.kubeconfig',
  ];
  const findings = keys.map(async (key): Promise<Finding[]> => {
    const path = key.split('.');
    const file = valueAt(config, path);
    const reason = typeof file === 'string' ? await whyUnreadable(file) : undefined;
    if (reason === undefined) return [];
    const found = `is ${printablePath(String(file))}, which ${reason}`;
    return [{ path, found, must: 'be a readable file where the node runs', ...given.originOf(path) }];
  });
  return (await Promise.all(findings)).flat();
}

async function whyUnreadable(file: string): Promise<string | undefined> {
  try {
    await access(file, constants.R_OK);
    return (await stat(file)).isDirectory() ? 'is a directory' : undefined;
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    return code === 'ENOENT' ? 'does not exist' : `cannot be read (${code})`;
  }
}
