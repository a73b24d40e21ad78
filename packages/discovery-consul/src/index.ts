export { consulDiscovery } from './discovery.js';
export type { ConsulDiscoveryOptions } from './options.js';
