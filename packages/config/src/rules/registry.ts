import { valueAt } from '../path.js';
import type { ResolvedConfig } from '../schema/config.js';
import type { Finding, Layer } from '../sources/layer.js';

const serviceName = ['discovery', 'service_name'];

/**
 * Two services with default names in one Consul or etcd would become one cluster. It is no `Rule`, because it asks whether a key
 * was given, and a running cluster must be able to give the default.
 */
export function unnamedCluster({ discovery: { type }, cluster_id }: ResolvedConfig, given: Layer): Finding[] {
  const isNamed = cluster_id !== 'default' || valueAt(given.values, serviceName) !== undefined;
  if (isNamed || (type !== 'consul' && type !== 'etcd')) return [];
  const must = `be set, or cluster_id, so that no other service in this ${type} joins the cluster. A cluster that has run without either keeps its place with service_name: raft`;
  return [{ path: serviceName, must, ...given.originOf(serviceName) }];
}
