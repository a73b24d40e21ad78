import type { Discovery, Logger, Random } from '@raft/core';
import { listeningPort } from '../derived.js';
import type { ResolvedConfig } from '../schema/config.js';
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
} as const;

/** The options of each discovery type. */
export function discoveryOptions(config: ResolvedConfig) {
  const { discovery } = config;
  const { endpoints, token, password, namespace = 'default', service_name } = discovery;
  const [url] = endpoints;
  return {
    dns: {
      ...renamed(discovery, dns),
      port: listeningPort(config),
      ...(endpoints.length > 0 && { servers: endpoints }),
    },
    consul: {
      ...renamed(discovery, consul),
      ...(url !== undefined && { url: url.includes('://') ? url : `http://${url}` }),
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
      return consulDiscovery({ ...options.consul, logger });
    }
    case 'etcd': {
      const { etcdDiscovery } = await load('@raft/discovery-etcd');
      return etcdDiscovery({ ...options.etcd, logger });
    }
    case 'kubernetes': {
      const { k8sDiscovery } = await load('@raft/discovery-k8s');
      return k8sDiscovery({ ...options.kubernetes, logger });
    }
  }
}
