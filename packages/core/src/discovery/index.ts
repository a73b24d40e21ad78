/**
 * The kit for a discovery backend: implement `RegistryBackend`, and pass it to `registryDiscovery`.
 * @module
 */

export { pause } from '@raft/base/helpers';
export { registration } from './registration.js';
export { type Registrar, RegistrationKeeper, type Renewal } from './registration-keeper.js';
export {
  type RegistryBackend,
  type RegistryOptions,
  type RegistryView,
  registryDiscovery,
} from './registry-discovery.js';
export { serverUrlProblem } from './server-url.js';
