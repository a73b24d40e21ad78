import { defaultSnapshotMinBytes } from '@raft/base/internal';
import { isTree, valueAt } from './path.js';
import type { ResolvedConfig } from './schema/config.js';
import type { Layer } from './sources/layer.js';
import { merged } from './sources/merge.js';

const defaultPort = 7_000;

/** This node's entry in `peers`. */
export function ownEntry({ node_id, peers }: ResolvedConfig) {
  return peers.find(({ id }) => id === node_id);
}

/** The peer port: `bind_port`, else the port in `peers`, else the default. */
export function listeningPort(config: ResolvedConfig): number {
  return config.bind_port ?? ownEntry(config)?.port ?? defaultPort;
}

/** Fills in the defaults that follow from other keys, as the node derives them. Only a pod knows its own namespace. */
export function withDerived(config: ResolvedConfig) {
  const { discovery, raft, election, advanced, security } = config;
  const { election_timeout_min, election_timeout_max, leader_lease_timeout = 0.9 * election_timeout_min } = raft;
  const { snapshot_min_bytes = defaultSnapshotMinBytes(raft.snapshot_threshold) } = raft;
  const { leader_stickiness = election_timeout_min } = election;
  const { disk_stall_timeout = election_timeout_max, loop_stall_timeout = election_timeout_max } = advanced;
  const { namespace = discovery.type === 'kubernetes' ? undefined : 'default' } = discovery;
  return {
    ...config,
    bind_port: listeningPort(config),
    discovery: { ...discovery, namespace },
    raft: { ...raft, leader_lease_timeout, snapshot_min_bytes },
    election: { ...election, leader_stickiness },
    advanced: { ...advanced, disk_stall_timeout, loop_stall_timeout },
    security: { ...security, enable_tls: security.enable_tls || security.enable_mtls },
  };
}

/** With the metric names of Forge's consensus extension, the default prefix is Forge's too. */
export function withMetricsPrefix(given: Layer): Layer {
  const metrics = valueAt(given.values, ['observability', 'metrics']);
  if (!isTree(metrics) || metrics.names !== 'go' || metrics.prefix !== undefined) return given;
  const values = { observability: { metrics: { prefix: 'forge_consensus_' } } };
  return merged([given, { values, originOf: (path) => given.originOf(path) }]);
}
