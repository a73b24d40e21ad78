export { etcdDiscovery } from './discovery.js';
export type { EtcdDiscoveryOptions } from './options.js';
