/**
 * The kit for a discovery backend: implement `RegistryBackend`, and pass it to `registryDiscovery`.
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
