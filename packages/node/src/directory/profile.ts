/** The settings of a process that decide whether it can run the member of a directory. */
import { createHash } from 'node:crypto';
import type { ResolvedConfig } from '@raft/config';
import type { MemberSettings } from '../member/sources.js';

/** A profile is stored, and sent to processes of other releases, so fields can only be added. */
export interface Profile {
  /** Equal for processes with the same options and `RAFT_…` variables. */
  readonly fingerprint: string;
  readonly id: string;
  readonly clusterId: string;
  readonly isEncrypted: boolean;
  /** The name of the state machine's module; null for the map. */
  readonly module: string | null;
  /**
   * `machines` names the state machines that this process runs beside the map. `neededMachines` names those that the
   * cluster already uses, and is set only in the directory's `member.json`.
   */
  readonly machines?: readonly string[] | undefined;
  readonly neededMachines?: readonly string[] | undefined;
  /** Whether the configuration expects other members. */
  readonly hasPeers: boolean;
  /** The address of each of `peers`, and the option `address`, by id. */
  readonly addresses: Readonly<Record<string, string>>;
  readonly transport: string;
  readonly secretDigest: string | null;
  readonly hasTls: boolean;
  /** The ports that the member listens on if this process runs it. */
  readonly ports: readonly ('peers' | 'admin' | 'etcd')[];
  readonly isSilent: boolean;
  /** True for `raft start` and the like, which have a configuration file and share their directory with no process. */
  readonly isServer?: true;
}

/** A truncated hash: long enough to detect a mismatch, and too short to identify a secret. */
const digestOf = (value: unknown): string =>
  createHash('sha256')
    .update(JSON.stringify(value, (_, part) => (typeof part === 'bigint' ? String(part) : part)))
    .digest('hex')
    .slice(0, 8);

export function fingerprintOf(settings: MemberSettings): string {
  const { id, peers, discovery, secret, adminPort, config, stateMachine, machines, zone, join, address } = settings;
  const variables = Object.entries(process.env).filter(([name]) => name.startsWith('RAFT_'));
  const given = [id, peers, discovery, secret, adminPort, config, stateMachine, machines, variables.sort()];
  // Without these options, the fingerprint equals the one that old directories have recorded.
  return digestOf([...given, ...[zone, join, address].filter((option) => option !== undefined)]);
}

export function profileOf(settings: MemberSettings, config: ResolvedConfig): Profile {
  const { node_id: id, peers, security, transport } = config;
  const serves = { peers: transport.type !== 'memory', admin: config.admin_api.enabled, etcd: config.etcd_api.enabled };
  return {
    fingerprint: fingerprintOf(settings),
    id,
    clusterId: config.cluster_id,
    isEncrypted: security.enable_encryption,
    module: settings.stateMachine === undefined ? null : moduleNameOf(settings.stateMachine),
    machines: settings.machines,
    hasPeers:
      settings.hasOwn?.discovery === true ||
      config.discovery.type !== 'static' ||
      config.join.length > 0 ||
      settings.address !== undefined ||
      peers.some((peer) => peer.id !== id),
    addresses: {
      ...(settings.address !== undefined && { [id]: settings.address }),
      ...Object.fromEntries(peers.map((peer) => [peer.id, `${peer.address}:${peer.port}`])),
    },
    transport: transport.type,
    secretDigest: security.cluster_secret === undefined ? null : digestOf(security.cluster_secret.reveal()),
    hasTls: security.enable_tls,
    ports: (['peers', 'admin', 'etcd'] as const).filter((port) => serves[port]),
    isSilent: config.observability.logging.level === 'silent',
  };
}

/**
 * The profile of a standalone server such as `raft start`. Its fingerprint is empty, so that a `joinCluster` process
 * never matches the record and reuses it as its own profile.
 */
export function serverProfileOf(config: ResolvedConfig): Profile {
  return { ...profileOf({ dir: config.storage.path, hasLogger: false }, config), fingerprint: '', isServer: true };
}

/**
 * The module's name without path, version or build hash: `/releases/7/bank-v2.3fa9.js` and `/src/bank.ts` are both
 * `bank`.
 */
function moduleNameOf(url: string): string {
  const stem = url.startsWith('file:') ? new URL(url).pathname.replace(/^.*\//, '').replace(/\..*/, '') : '';
  return stem.replace(/^[\da-f]{8,}$|[-_](?=\w*[\dA-Z])\w+$|v?\d+$/, '');
}
