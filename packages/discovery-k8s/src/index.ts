import './check-node.js';

export { type K8sDiscoveryOptions, k8sDiscovery } from './discovery.js';
