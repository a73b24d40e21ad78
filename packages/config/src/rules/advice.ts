import { storageAliases } from '../groups/storage.js';
import { defaultTlsVersion } from '../groups/tls-policy.js';
import type { ResolvedConfig } from '../schema/config.js';
import { isUndialable } from '../values/address.js';
import type { Rule } from './rule.js';

const hostOf = (url = ''): string | undefined => (URL.canParse(url) ? new URL(url).hostname : undefined);

/** The keys with hosts that others dial. */
const dialled: Readonly<Record<string, (config: ResolvedConfig) => readonly (string | undefined)[]>> = {
  peers: ({ peers }) => peers.map(({ address }) => address),
  advertise_addr: ({ advertise_addr }) => [advertise_addr],
  app_url: ({ app_url }) => [hostOf(app_url)],
  'admin_api.advertise_url': ({ admin_api }) => [hostOf(admin_api.advertise_url)],
  'etcd_api.advertise_url': ({ etcd_api }) => [hostOf(etcd_api.advertise_url)],
};

/** Settings that are valid but inadvisable. Each completes "should …". */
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
    must: `be ${type}: ${alias} is only an alias of it`,
    severity: 'note' as const,
    holds: ({ storage }: Parameters<Rule['holds']>[0]) => storage.type !== alias,
  })),
  {
    key: 'security.skip_verify',
    must: 'be false: anyone can impersonate a node',
    holds: ({ security }) => !security.skip_verify,
  },
  {
    key: 'security.allow_unauthenticated',
    must: 'be false once every member has the secret: anyone who reaches the port can read and change the data',
    holds: ({ security }) => !security.allow_unauthenticated,
  },
  {
    key: 'security.previous_cluster_secrets',
    must: 'be removed once every member has the new secret: whoever has a previous one can still act as a member',
    holds: ({ security }) => security.previous_cluster_secrets.length === 0,
  },
  {
    key: 'security.peer_names',
    must: 'be left out without `security.enable_mtls` or `security.enable_tls`: it is not used',
    holds: ({ security }) => security.enable_tls || security.enable_mtls || security.peer_names === undefined,
  },
  ...(['admin_api', 'etcd_api'] as const).flatMap((api): Rule[] => [
    {
      key: `${api}.tls.min_tls_version`,
      must: `be left out without \`${api}.tls.cert_file\`: the port has no TLS`,
      holds: ({ [api]: { tls } }) => tls.cert_file !== undefined || tls.min_tls_version === defaultTlsVersion,
    },
    {
      key: `${api}.tls.cipher_suites`,
      must: `be left out without \`${api}.tls.cert_file\`: the port has no TLS`,
      holds: ({ [api]: { tls } }) => tls.cert_file !== undefined || tls.cipher_suites === undefined,
    },
  ]),
  ...Object.entries(dialled).map(([key, hostsIn]) => ({
    key,
    must: 'have a host name or IP address at which other machines reach the node: a wildcard such as 0.0.0.0 is only for listening',
    holds: (config: ResolvedConfig) => !hostsIn(config).some((host) => host !== undefined && isUndialable(host)),
  })),
];
