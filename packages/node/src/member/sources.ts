import { type PeerAddress, RaftError } from '@raft/base';
import {
  type Config,
  type ConfigSource,
  type ConfiguredStorage,
  createStorage,
  type LoadOptions,
  loadConfig,
  type ResolvedConfig,
} from '@raft/config';

/** The member's settings from `joinCluster`. They can be sent to another thread. */
export interface MemberSettings {
  readonly id?: string | undefined;
  readonly peers?: string | readonly (string | PeerAddress)[] | undefined;
  readonly join?: string | readonly string[] | undefined;
  readonly address?: string | undefined;
  readonly discovery?: Config['discovery'] | undefined;
  readonly bootstrapExpect?: number | undefined;
  readonly zone?: string | undefined;
  readonly dir: string;
  readonly secret?: string | undefined;
  readonly adminPort?: number | undefined;
  readonly config?: Partial<Config> | string | URL | undefined;
  /** The names of the state machines beside the map. */
  readonly machines?: readonly string[] | undefined;
  /** Which parts the application gives as objects. */
  readonly hasOwn?: Readonly<Record<'storage' | 'discovery', boolean>>;
  /** The URL of a module; empty for a state machine that is given as an object. */
  readonly stateMachine?: string | undefined;
  readonly hasLogger: boolean;
  /** Whether the caller tries again for as long as another process has the store. */
  readonly isContending?: boolean;
}

/** The name of the member of a cluster of one. */
export const loneId = 'a';

/**
 * Embedded stores report their lock at once, but PostgreSQL's waits for it. A process that loses the race for the member must
 * soon look for the winner, or its leases expire meanwhile.
 */
const briefLockWaitMs = 500;
const briefLockWait: Partial<Config> = { storage: { postgres: { lock_timeout: briefLockWaitMs } } };

/** Translates the settings into configuration sources. A later source overrides an earlier one. */
export async function sourcesOf(settings: MemberSettings): Promise<ConfigSource[]> {
  const { id, peers, address } = settings;
  const sources = givenSources(settings);
  const { config: read } = await loadConfig(sources, loadOptionsOf(settings));
  const { node_id } = read;
  if (settings.isContending && read.storage.type === 'postgres') sources.unshift(briefLockWait);
  if (
    peers === undefined &&
    address === undefined &&
    read.peers.length === 0 &&
    read.join.length === 0 &&
    read.discovery.type === 'static' &&
    !settings.hasOwn?.discovery
  ) {
    if (id !== undefined) throw idWithoutPeers();
    // A single member opens no Raft port. This placeholder address is replaced once the member has another.
    const own = { id: node_id, address: '127.0.0.1', port: 7_000 };
    return [{ node_id, bind_addr: own.address, peers: [own], transport: { type: 'memory' } }, ...sources];
  }
  return sources;
}

function givenSources(settings: MemberSettings): ConfigSource[] {
  return settings.config === undefined ? [baseOf(settings)] : [baseOf(settings), settings.config as ConfigSource];
}

/** The values, by key, that `sourcesOf` sets for the configured store without being asked. */
export function presetsOf({ dir }: MemberSettings): Record<string, unknown> {
  return { 'storage.path': dir, 'storage.postgres.lock_timeout': briefLockWaitMs };
}

/** The configuration that the member would run with. */
export async function configOf(settings: MemberSettings): Promise<ResolvedConfig> {
  return (await loadConfig(await sourcesOf(settings), loadOptionsOf(settings))).config;
}

/** The member's configured storage, not yet opened. */
export async function storageOf(settings: MemberSettings): Promise<ConfiguredStorage> {
  return createStorage(await sourcesOf(settings), loadOptionsOf(settings));
}

const loadOptionsOf = ({ hasOwn }: MemberSettings): LoadOptions => ({ hasOwnDiscovery: hasOwn?.discovery === true });

function baseOf(settings: MemberSettings): Config {
  const { id = loneId, peers, join, address, discovery, bootstrapExpect } = settings;
  const { zone, dir, secret, adminPort, hasLogger } = settings;
  return {
    node_id: id,
    // The casts are safe: the configuration also accepts these as strings, although its type does not say so.
    ...(peers !== undefined && { peers: peers as PeerAddress[] }),
    ...(join !== undefined && { join: join as string[] }),
    ...(address !== undefined && { advertise_addr: address, bind_port: Number(address.split(':').at(-1)) }),
    ...(discovery !== undefined && { discovery }),
    ...(bootstrapExpect !== undefined && !settings.hasOwn?.discovery && { bootstrap_expect: bootstrapExpect }),
    ...(zone !== undefined && { zone }),
    storage: { path: dir },
    admin_api: adminPort === undefined ? { enabled: false } : { bind_port: adminPort },
    observability: {
      metrics: { enabled: adminPort !== undefined },
      ...(!hasLogger && { logging: { level: 'warn', enable_structured: false } }),
    },
    ...(secret !== undefined && { security: { cluster_secret: secret } }),
  };
}

/**
 * An `id` without peers is rejected. Otherwise every machine would run its own cluster, and all could hold the same
 * lock.
 */
function idWithoutPeers(): RaftError {
  const message =
    'id is set, but neither peers nor discovery is. Set one of them, or join; for a cluster of one, leave out id too';
  return new RaftError('RAFT_INVALID_CONFIG', message, { details: { problems: ['peers is missing'] } });
}
