import { isLoopbackHost } from '@raft/base/helpers';
import { ownEntry } from '../derived.js';
import type { ResolvedConfig } from '../schema/config.js';
import { hostIn, isUndialable, isWildcard } from '../values/address.js';
import type { Rule } from './rule.js';

type Discovery = ResolvedConfig['discovery'];
type OptionalKey = { [K in keyof Discovery]-?: undefined extends Discovery[K] ? K : never }[keyof Discovery];
type OwnKey = Exclude<OptionalKey, 'namespace' | 'token_file' | 'password_file' | 'remove_unlisted_after'>;

/** The keys of `discovery` that apply to some types only. */
const ownKeys: Readonly<Record<OwnKey, readonly Discovery['type'][]>> = {
  token: ['consul'],
  datacenter: ['consul'],
  username: ['etcd'],
  password: ['etcd'],
  label_selector: ['kubernetes'],
  port_name: ['kubernetes'],
  kubeconfig: ['kubernetes'],
  bootstrap_record: ['kubernetes'],
  record_type: ['dns'],
  ca_file: ['consul', 'etcd'],
  cert_file: ['consul', 'etcd'],
  key_file: ['consul', 'etcd'],
};

/** Rules for the initial members and for discovery. */
export const clusterRules: readonly Rule[] = [
  {
    key: 'peers',
    must: 'have a different id for every member',
    holds: ({ peers }) => allDiffer(peers.map(({ id }) => id)),
  },
  {
    key: 'peers',
    must: 'have a different address and port for every member',
    holds: ({ peers }) => allDiffer(peers.map(({ address, port }) => `${address}:${port}`)),
  },
  {
    key: 'peers',
    must: 'contain this node, `node_id`, unless it is empty',
    holds: ({ peers, node_id }) => peers.length === 0 || peers.some(({ id }) => id === node_id),
  },
  {
    key: 'join',
    must: 'be left out unless `discovery.type` is static: the nodes of a registry join by themselves',
    holds: ({ join, discovery }) => join.length === 0 || discovery.type === 'static',
  },
  {
    key: 'join',
    must: 'have no wildcard such as 0.0.0.0, and ports from 1 to 65535',
    holds: ({ join }) => join.every((place) => !isUndialable(hostIn(place)) && isPort(Number(place.split(':').at(-1)))),
  },
  {
    key: 'advertise_addr',
    must: 'be set (in joinCluster, the option address) when `join` names another machine, and neither `peers` nor `bind_addr` has the address at which it can reach this node',
    holds: (config) =>
      config.join.every((place) => isLoopbackHost(hostIn(place))) ||
      !isWildcard(config.advertise_addr ?? ownEntry(config)?.address ?? config.bind_addr),
  },
  {
    key: 'bootstrap_expect',
    must: 'be left out when there are `peers`',
    holds: ({ peers, bootstrap_expect }) => bootstrap_expect === undefined || peers.length === 0,
  },
  {
    key: 'bootstrap_expect',
    must: 'be left out when `discovery.type` is static, which has no registry',
    holds: ({ discovery, bootstrap_expect }) => bootstrap_expect === undefined || discovery.type !== 'static',
    needsRegistry: true,
  },
  {
    key: 'discovery.remove_unlisted_after',
    must: 'be left out unless `discovery.type` is dns or consul or etcd or kubernetes',
    holds: ({ discovery }) => discovery.remove_unlisted_after === undefined || discovery.type !== 'static',
    needsRegistry: true,
  },
  {
    key: 'advertise_addr',
    must: 'be set when this node registers at `discovery.type` and `bind_addr` is not an address that other nodes can dial',
    holds: (config) => !registersItself(config) || !isWildcard(config.bind_addr) || config.advertise_addr !== undefined,
  },
  ...Object.entries(ownKeys).map(([name, types]) => ({
    key: `discovery.${name}`,
    must: `be left out unless \`discovery.type\` is ${types.join(' or ')}`,
    // `name` is a key of `ownKeys`.
    holds: ({ discovery }: ResolvedConfig) => discovery[name as OwnKey] === undefined || types.includes(discovery.type),
  })),
  {
    key: 'discovery.endpoints',
    must: 'be left out unless `discovery.type` is dns or consul or etcd',
    holds: ({ discovery: { endpoints, type } }) => endpoints.length === 0 || !['static', 'kubernetes'].includes(type),
  },
  {
    key: 'discovery.password',
    must: 'be set together with `discovery.username`',
    holds: ({ discovery: { username, password } }) => (username === undefined) === (password === undefined),
  },
  {
    key: 'discovery.key_file',
    must: 'be set together with `discovery.cert_file`',
    holds: ({ discovery: { cert_file, key_file } }) => (cert_file === undefined) === (key_file === undefined),
  },
  {
    key: 'discovery.endpoints',
    must: 'start with https:// when there is a `discovery.ca_file` or `discovery.cert_file`',
    holds: ({ discovery: { endpoints, ca_file, cert_file } }) =>
      (ca_file ?? cert_file) === undefined ||
      (endpoints.length > 0 && endpoints.every((url) => url.startsWith('https://'))),
  },
  {
    key: 'discovery.auto_rejoin',
    must: 'be false when `discovery.type` is static',
    holds: ({ discovery }) => !discovery.auto_rejoin || discovery.type !== 'static',
    needsRegistry: true,
  },
  {
    key: 'discovery.auto_rejoin',
    must: 'be false when `discovery.auto_join` is false',
    holds: ({ discovery }) => !discovery.auto_rejoin || discovery.auto_join,
  },
  {
    key: 'discovery.leave_on_stop',
    must: 'be false without `discovery.auto_rejoin`, which lets a node that has left join again after a restart',
    holds: ({ discovery }) => !discovery.leave_on_stop || discovery.auto_rejoin,
  },
  {
    key: 'discovery.leave_on_stop',
    must: 'be false without `discovery.remove_unlisted_after`, which removes a node that crashed and could not leave',
    holds: ({ discovery }) => !discovery.leave_on_stop || discovery.remove_unlisted_after !== undefined,
  },
];

const isPort = (port: number): boolean => port >= 1 && port <= 65_535;

const allDiffer = (values: readonly string[]): boolean => new Set(values).size === values.length;

/** Initial members are listed with their addresses, and DNS and Kubernetes need no registration. */
function registersItself({ peers, discovery }: ResolvedConfig): boolean {
  return peers.length === 0 && (discovery.type === 'consul' || discovery.type === 'etcd');
}
