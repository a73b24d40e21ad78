import { type Discovery, type Logger, RaftError, type Random } from '@raft/core';
import { listeningPort } from '../derived.js';
import type { ResolvedConfig } from '../schema/config.js';
import { TextError } from '../syntax/limits.js';
import { readText } from '../syntax/read-text.js';
import { printablePath } from '../values/secret.js';
import type { Companion } from './companion.js';
import { load } from './packages.js';
import { renamed } from './renamed.js';
import { resilient } from './resilience.js';

const timing = { refresh_interval: 'refreshIntervalMs', timeout: 'timeoutMs' } as const;
const registered = { ...timing, enable_watch: 'watch', ttl: 'ttlMs' } as const;

const consul = { ...registered, service_name: 'serviceName', datacenter: 'datacenter' } as const;
const etcd = { ...registered, username: 'username' } as const;
const dns = { ...timing, service_name: 'name', record_type: 'recordType' } as const;

const kubernetes = {
  ...timing,
  enable_watch: 'watch',
  service_name: 'serviceName',
  namespace: 'namespace',
  label_selector: 'labelSelector',
  port_name: 'portName',
  kubeconfig: 'kubeconfig',
  bootstrap_record: 'bootstrapRecord',
} as const;

/** The options of each discovery type. */
export function discoveryOptions(config: ResolvedConfig) {
  const { discovery } = config;
  const { endpoints, token, password, namespace = 'default', service_name } = discovery;
  const urls = endpoints.map((url) => (url.includes('://') ? url : `http://${url}`));
  return {
    dns: {
      ...renamed(discovery, dns),
      port: listeningPort(config),
      ...(endpoints.length > 0 && { servers: endpoints }),
    },
    consul: {
      ...renamed(discovery, consul),
      ...(urls.length > 0 && { url: urls }),
      ...(token !== undefined && { token: token.reveal() }),
    },
    etcd: {
      ...renamed(discovery, etcd),
      prefix: `/${service_name}/${namespace}/`,
      ...(endpoints.length > 0 && { endpoints }),
      ...(password !== undefined && { password: password.reveal() }),
    },
    kubernetes: renamed(discovery, kubernetes),
  };
}

/** The configured discovery, with retries and a circuit breaker; null for `static`. */
export async function discoveryOf(
  config: ResolvedConfig,
  { logger, random }: { readonly logger: Logger; readonly random?: Random },
  companions: Companion[],
): Promise<Discovery | null> {
  const named = await registryOf(config, logger);
  if (named === null) return null;
  const { discovery, companion } = await resilient(named, config, random);
  companions.push(companion);
  return discovery;
}

/** The PEM texts for the connection to the registry. */
async function certificatesOf({ discovery }: ResolvedConfig): Promise<{ ca?: string; cert?: string; key?: string }> {
  const texts: { ca?: string; cert?: string; key?: string } = {};
  for (const name of ['ca', 'cert', 'key'] as const) {
    const file = discovery[`${name}_file`];
    if (file === undefined) continue;
    try {
      const text = await readText(file);
      if (text === null) throw new TextError('does not exist', 'name a PEM file');
      texts[name] = text;
    } catch (error) {
      if (!(error instanceof TextError)) throw error;
      const message = `discovery.${name}_file is ${printablePath(file)}, which ${error.message}`;
      throw new RaftError('RAFT_INVALID_CONFIG', message);
    }
  }
  return texts;
}

async function registryOf(config: ResolvedConfig, logger: Logger): Promise<Discovery | null> {
  const options = discoveryOptions(config);
  switch (config.discovery.type) {
    case 'static':
      return null;
    case 'dns': {
      const { dnsDiscovery } = await load('@raft/discovery-dns');
      return dnsDiscovery({ ...options.dns, logger });
    }
    case 'consul': {
      const { consulDiscovery } = await load('@raft/discovery-consul');
      return consulDiscovery({ ...options.consul, ...(await certificatesOf(config)), logger });
    }
    case 'etcd': {
      const { etcdDiscovery } = await load('@raft/discovery-etcd');
      return etcdDiscovery({ ...options.etcd, ...(await certificatesOf(config)), logger });
    }
    case 'kubernetes': {
      const { k8sDiscovery } = await load('@raft/discovery-k8s');
      return k8sDiscovery({ ...options.kubernetes, logger });
    }
  }
}
