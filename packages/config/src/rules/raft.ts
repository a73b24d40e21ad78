import { messageOverheadBytes } from '@raft/base/internal';
import { withDerived } from '../derived.js';
import type { Rule } from './rule.js';

const fitsInMessage = (name: 'max_command_bytes' | 'snapshot_chunk_size'): Rule => ({
  key: `raft.${name}`,
  must: 'be at least 64KiB less than `transport.max_message_size`',
  holds: ({ raft, transport }) => raft[name] + messageOverheadBytes <= transport.max_message_size,
});

/** Times and sizes that depend on each other. */
export const raftRules: readonly Rule[] = [
  {
    key: 'raft.election_timeout_min',
    must: 'be at least twice `raft.heartbeat_interval`',
    holds: ({ raft }) => raft.election_timeout_min >= 2 * raft.heartbeat_interval,
  },
  {
    key: 'raft.election_timeout_max',
    must: 'be more than `raft.election_timeout_min`',
    holds: ({ raft }) => raft.election_timeout_max > raft.election_timeout_min,
  },
  {
    key: 'raft.max_append_bytes',
    must: 'be less than `transport.max_message_size`',
    holds: ({ raft, transport }) => raft.max_append_bytes < transport.max_message_size,
  },
  {
    key: 'advanced.max_memory_usage',
    must: 'be at least four times `raft.max_append_bytes`',
    holds: ({ raft, advanced }) => advanced.max_memory_usage >= 4 * raft.max_append_bytes,
  },
  fitsInMessage('max_command_bytes'),
  fitsInMessage('snapshot_chunk_size'),
  {
    key: 'election.leader_stickiness',
    must: 'be at least `raft.leader_lease_timeout` × (1 + `raft.max_clock_drift`) when that lease is set or `advanced.enable_leased_reads` is true',
    holds: (config) => {
      const { raft, election, advanced } = withDerived(config);
      const isLeaseWanted = advanced.enable_leased_reads || config.raft.leader_lease_timeout !== undefined;
      return !isLeaseWanted || election.leader_stickiness >= raft.leader_lease_timeout * (1 + raft.max_clock_drift);
    },
  },
  {
    key: 'autopilot.max_voters',
    must: 'be greater than 1 and than `autopilot.min_quorum`, or a dead voter could never be replaced',
    holds: ({ autopilot }) => autopilot.max_voters === 0 || autopilot.max_voters > Math.max(1, autopilot.min_quorum),
  },
  {
    key: 'resilience.max_retry_delay',
    must: 'be at least `resilience.retry_delay`',
    holds: ({ resilience }) => resilience.max_retry_delay >= resilience.retry_delay,
  },
];
