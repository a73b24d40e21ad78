import { RaftError } from '@raft/core';
import type { ResolvedConfig } from '../schema/config.js';
import type { Part } from './part.js';
import { storageKind } from './storage-kind.js';

interface Package {
  /** Imports the package. */
  readonly load: () => Promise<object>;
  readonly isNamed: (config: ResolvedConfig) => boolean;
  /** The setting that requires it, for messages. */
  readonly by: string;
}

/** A bundler fails on a package that is not installed, unless the import has a `catch`. */
function rethrow(error: unknown): never {
  throw error;
}

const packages = {
  '@raft/transport-grpc': {
    load: () => import('@raft/transport-grpc').catch(rethrow),
    isNamed: ({ transport }) => transport.type === 'grpc',
    by: 'transport.type: grpc',
  },
  '@raft/transport-tcp': {
    load: () => import('@raft/transport-tcp').catch(rethrow),
    isNamed: ({ transport }) => transport.type === 'tcp',
    by: 'transport.type: tcp',
  },
  '@raft/storage-sqlite': {
    load: () => import('@raft/storage-sqlite').catch(rethrow),
    isNamed: ({ storage }) => storageKind(storage) === 'sqlite',
    by: 'storage.type: sqlite',
  },
  '@raft/storage-level': {
    load: () => import('@raft/storage-level').catch(rethrow),
    isNamed: ({ storage }) => ['level', 'rocksdb'].includes(storageKind(storage)),
    by: 'storage.type: level or rocksdb',
  },
  '@raft/storage-lmdb': {
    load: () => import('@raft/storage-lmdb').catch(rethrow),
    isNamed: ({ storage }) => storageKind(storage) === 'lmdb',
    by: 'storage.type: lmdb',
  },
  '@raft/storage-postgres': {
    load: () => import('@raft/storage-postgres').catch(rethrow),
    isNamed: ({ storage }) => storageKind(storage) === 'postgres',
    by: 'storage.type: postgres',
  },
  '@raft/discovery-dns': {
    load: () => import('@raft/discovery-dns').catch(rethrow),
    isNamed: ({ discovery }) => discovery.type === 'dns',
    by: 'discovery.type: dns',
  },
  '@raft/discovery-consul': {
    load: () => import('@raft/discovery-consul').catch(rethrow),
    isNamed: ({ discovery }) => discovery.type === 'consul',
    by: 'discovery.type: consul',
  },
  '@raft/discovery-etcd': {
    load: () => import('@raft/discovery-etcd').catch(rethrow),
    isNamed: ({ discovery }) => discovery.type === 'etcd',
    by: 'discovery.type: etcd',
  },
  '@raft/discovery-k8s': {
    load: () => import('@raft/discovery-k8s').catch(rethrow),
    isNamed: ({ discovery }) => discovery.type === 'kubernetes',
    by: 'discovery.type: kubernetes',
  },
  '@raft/resilience': {
    load: () => import('@raft/resilience').catch(rethrow),
    isNamed: ({ discovery }) => discovery.type !== 'static',
    by: 'discovery.type: other than static',
  },
  '@raft/observability': {
    load: async () => ({
      ...(await import('@raft/observability').catch(rethrow)),
      ...(await import('@raft/observability/internal').catch(rethrow)),
    }),
    isNamed: ({ observability: { metrics, tracing } }) => metrics.enabled || tracing.enabled,
    by: 'observability.metrics.enabled or observability.tracing.enabled: true',
  },
  '@opentelemetry/api': {
    load: () => import('@opentelemetry/api').catch(rethrow),
    isNamed: ({ observability: { metrics, tracing } }) => metrics.enabled || tracing.enabled,
    by: 'observability.metrics.enabled or observability.tracing.enabled: true',
  },
  '@raft/admin-http': {
    load: async () => ({
      ...(await import('@raft/admin-http').catch(rethrow)),
      ...(await import('@raft/admin-http/internal').catch(rethrow)),
    }),
    isNamed: ({ admin_api }) => admin_api.enabled,
    by: 'admin_api.enabled: true',
  },
  '@raft/etcd-api': {
    load: async () => ({
      ...(await import('@raft/etcd-api').catch(rethrow)),
      ...(await import('@raft/etcd-api/internal').catch(rethrow)),
    }),
    isNamed: ({ etcd_api }) => etcd_api.enabled,
    by: 'etcd_api.enabled: true',
  },
  '@raft/security': {
    load: async () => ({
      ...(await import('@raft/security').catch(rethrow)),
      ...(await import('@raft/security/internal').catch(rethrow)),
    }),
    isNamed: ({ security, backup, etcd_api, admin_api: { enabled, enable_auth, tls } }) =>
      security.enable_tls ||
      security.enable_mtls ||
      security.enable_encryption ||
      (backup.directory !== undefined && backup.encryption_key !== undefined) ||
      (etcd_api.enabled && etcd_api.tls.cert_file !== undefined) ||
      (enabled && (enable_auth || tls.cert_file !== undefined)),
    by: 'security.enable_…: true, admin_api.enable_auth: true or backup.encryption_key',
  },
} as const satisfies Readonly<Record<string, Package>>;

type Packages = typeof packages;
type PackageName = keyof Packages;

/** The module of a package. Rejects with `RAFT_INVALID_CONFIG` if it is not installed. */
export function load<N extends PackageName>(name: N): ReturnType<Packages[N]['load']> {
  const loading: Promise<object> = packages[name].load();
  // `packages[name]` loads the module of that name.
  return loading.catch((error: unknown) =>
    rethrow(isMissing(name, error) ? notInstalled([name]) : error),
  ) as ReturnType<Packages[N]['load']>;
}

/**
 * Rejects with a list of the packages that `config` requires and that are not installed. A `given` part needs no
 * package.
 */
export async function checkPackages(
  config: ResolvedConfig,
  given: Readonly<Partial<Record<Part, unknown>>>,
): Promise<void> {
  const isGiven = (name: PackageName): boolean => {
    const [group = ''] = packages[name].by.split('.');
    return Reflect.get(given, group) !== undefined;
  };
  const isNeeded = (name: PackageName): boolean => packages[name].isNamed(config) && !isGiven(name);
  const names = (Object.keys(packages) as PackageName[]).filter(isNeeded);
  const found = await Promise.all(names.map(isInstalled));
  const missing = names.filter((_, index) => !found[index]);
  if (missing.length > 0) throw notInstalled(missing);
}

function notInstalled(missing: readonly PackageName[]): RaftError {
  const reasons = missing.map((name) => `"${packages[name].by}" needs ${name}`).join(', ');
  // Not `npm install NAME`: a package of that name on a registry is not ours.
  const message = `${reasons}; see docs/guides/install.md#from-tarballs to install ${missing.join(' ')}`;
  return new RaftError('RAFT_INVALID_CONFIG', message, { details: { packages: missing } });
}

/** A missing dependency of the package is a different error. */
function isMissing(name: PackageName, error: unknown): boolean {
  // An error from the thread of a module hook is not native.
  if (!(Error.isError(error) || error instanceof Error)) return false;
  // The error of Yarn's Plug'n'Play has no code.
  if (error.message.includes(`/config tried to access ${name} (a peer dependency)`)) return true;
  return 'code' in error && error.code === 'ERR_MODULE_NOT_FOUND' && error.message.includes(`'${name}'`);
}

async function isInstalled(name: PackageName): Promise<boolean> {
  try {
    await packages[name].load();
    return true;
  } catch (error) {
    if (isMissing(name, error)) return false;
    throw error;
  }
}
