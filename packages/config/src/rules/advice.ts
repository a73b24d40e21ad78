import { storageAliases } from '../groups/storage.js';
import type { Rule } from './rule.js';

/** What is allowed, and had better be otherwise: each completes "should …". */
export const advice: readonly Rule[] = [
  {
    key: 'raft.election_timeout_min',
    must: 'be at least five times `raft.heartbeat_interval`: a lost message or a pause of the process causes elections',
    holds: ({ raft }) => raft.election_timeout_min >= 5 * raft.heartbeat_interval,
  },
  {
    key: 'peers',
    must: 'have an odd number of members: an even number tolerates no more failures than one member fewer',
    holds: ({ peers }) => peers.length % 2 === 1 || peers.length === 0,
  },
  {
    key: 'storage.sync_writes',
    must: 'be true: a power cut loses acknowledged writes',
    holds: ({ storage }) => storage.sync_writes,
  },
  {
    key: 'storage.type',
    must: 'not be memory: a node that loses its votes and its log cannot rejoin its cluster',
    holds: ({ storage }) => storage.type !== 'memory',
  },
  ...Object.entries(storageAliases).map(([alias, type]) => ({
    key: 'storage.type',
    must: `be ${type}, which is what ${alias} is taken for`,
    holds: ({ storage }: Parameters<Rule['holds']>[0]) => storage.type !== alias,
  })),
  {
    key: 'security.skip_verify',
    must: 'be false: anyone can impersonate a node',
    holds: ({ security }) => !security.skip_verify,
  },
  {
    key: 'security.enable_mtls',
    must: 'be true where `security.enable_tls` is, or there be a `security.cluster_secret`: anyone can impersonate a node',
    holds: ({ security }) => !security.enable_tls || security.enable_mtls || security.cluster_secret !== undefined,
  },
  {
    key: 'security.cluster_secret',
    must: 'have 16 characters or more: a shorter one can be brute-forced from one recorded handshake',
    holds: ({ security: { cluster_secret } }) => cluster_secret === undefined || cluster_secret.reveal().length >= 16,
  },
  {
    key: 'security.enable_tls',
    must: 'be true when there is a `security.cert_file`: it is not used',
    holds: ({ security }) => security.enable_tls || security.enable_mtls || security.cert_file === undefined,
  },
  {
    key: 'security.enable_encryption',
    must: 'be true when there is a `security.encryption_key`: it is not used',
    holds: ({ security }) => security.enable_encryption || security.encryption_key === undefined,
  },
  {
    key: 'admin_api.enable_auth',
    must: 'be true when there is an `admin_api.api_key` or `admin_api.tokens`: no token is required',
    holds: ({ admin_api }) =>
      admin_api.enable_auth || (admin_api.api_key === undefined && admin_api.tokens.length === 0),
  },
];
