import { type GroupConfig, group, key, optionalKey, secretFileKey } from '../schema/key.js';
import { choice, duration, flag, list, path, secret, text } from '../schema/value-type.js';

export const discovery = group('How nodes find each other. It never decides who is a member.', {
  type: key(
    '`static` knows only `peers`; the others query a registry for addresses.',
    choice(['static', 'dns', 'consul', 'etcd', 'kubernetes'], { k8s: 'kubernetes' }),
    'static',
  ),
  endpoints: key(
    "Where the registry is: `host:port` of DNS servers, URLs of Consul's agents or etcd's servers. The endpoints are tried in turn.",
    list(text()),
    [],
  ),
  namespace: optionalKey('For `kubernetes` and `etcd`: the namespace that separates these nodes from others.', text(), {
    otherwise: "`default`, in Kubernetes the pod's own",
  }),
  service_name: key(
    'The name under which the nodes register, one for each cluster. `consul` and `etcd` require it, or a `cluster_id`. For `dns` the name that is looked up.',
    text(),
    'raft',
  ),
  refresh_interval: key(
    'The maximum interval between polls of the registry, even when changes are watched.',
    duration({ min: 1 }),
    30_000,
  ),
  timeout: key('The timeout of a registry request.', duration({ min: 1 }), 10_000),
  ttl: key('For `consul` and `etcd`: how long a registration outlives its node.', duration({ min: 1_000 }), 60_000),
  enable_watch: key('Watch the registry for changes. `false`: poll every `refresh_interval`.', flag(), true),
  auto_join: key(
    'A node that belongs to no cluster requests to join the one that it discovers. `false`: the node waits until an operator adds it.',
    flag(),
    true,
  ),
  auto_rejoin: key(
    'A listed node that was removed, or has lost its storage, joins again under its id as a learner. Set it on every node.',
    flag(),
    false,
  ),
  remove_unlisted_after: optionalKey(
    'The leader removes a member that has been both absent from the registry and silent for this long. At least `autopilot.min_quorum` voters remain.',
    duration(),
    { otherwise: 'never' },
  ),
  leave_on_stop: key(
    'A graceful stop asks the leader to remove this node, for instances that never return. At least `autopilot.min_quorum` voters remain.',
    flag(),
    false,
  ),
  ca_file: optionalKey("For `consul` and `etcd`: the authorities of the registry's certificate, as PEM.", path(), {
    otherwise: "the system's",
  }),
  cert_file: optionalKey('For `consul` and `etcd`: the client certificate, as PEM. It is read at the start.', path()),
  key_file: optionalKey('For `consul` and `etcd`: the private key of `cert_file`, as PEM.', path()),
  token: optionalKey('For `consul`: the ACL token.', secret()),
  token_file: secretFileKey('token'),
  datacenter: optionalKey('For `consul`: the data centre.', text(), { otherwise: "the agent's" }),
  username: optionalKey('For `etcd`: the user.', text()),
  password: optionalKey('For `etcd`: the password of `username`.', secret()),
  password_file: secretFileKey('password'),
  label_selector: optionalKey('For `kubernetes`: only endpoint slices with these labels.', text()),
  port_name: optionalKey('For `kubernetes`: the name of the port for traffic between nodes.', text(), {
    otherwise: '`raft`, or the only port',
  }),
  kubeconfig: optionalKey('For `kubernetes`: a kubeconfig file.', path(), {
    otherwise: 'the service account of the pod',
  }),
  bootstrap_record: optionalKey(
    'For `kubernetes`: a ConfigMap in which the nodes record that their cluster exists, so that empty nodes never form another.',
    text(),
  ),
  record_type: optionalKey(
    'For `dns`: `SRV` records, which name host and port, or addresses, which go with `bind_port`.',
    choice(['SRV', 'A', 'AAAA']),
    { otherwise: '`SRV`' },
  ),
});

export type DiscoveryConfig = GroupConfig<typeof discovery>;
