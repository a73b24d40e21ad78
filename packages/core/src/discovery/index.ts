/**
 * What the discovery packages share. For another registry, implement `Discovery` of `@raft/core`.
 * @internal
 * @module
 */

export { registration } from './registration.js';
export {
  pause,
  type RegistryBackend,
  type RegistryOptions,
  type RegistryView,
  registryDiscovery,
} from './registry-discovery.js';
