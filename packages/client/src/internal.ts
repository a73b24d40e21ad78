/**
 * The calls of state machines beside the map, for `@raft/node` and `@raft/cli`.
 * @internal
 * @module
 */
export { MachineCalls } from './machines/calls.js';
export { definitionCodec } from './machines/definition-codec.js';
export {
  codecsOf,
  type EncodingAnswer,
  isMachineCall,
  type MachineCall,
  type MachineCodecs,
  type MachineResult,
  notDeployed,
  type Packed,
  pack,
  packResult,
  unpack,
  unpackRequest,
} from './machines/messages.js';
export { type AskCluster, clusterAsker } from './machines/not-deployed.js';
export type { ClientOf, MachineNode, UntypedMachine } from './machines/types.js';
export { rules as clientRules } from './rules.js';
