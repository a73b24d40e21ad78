export { discoveryConformance } from './conformance.js';
export type { DiscoveryCapabilities, DiscoveryConformance, DiscoveryPlace } from './options.js';
