import { sendHeldWrites } from '@raft/base/internal';
import { type AskCluster, type ClientOf, codecsOf, MachineCalls, type MachineNode, pack } from '@raft/client/internal';
import { codecOf, isDefinition, type LoadedMachine, type MachineSource, type Machines } from './source.js';

export type MachineSources = Readonly<Record<string, MachineSource>>;

export interface WithMachines<M extends MachineSources> {
  readonly machines: { readonly [Name in keyof M]: ClientOf<M[Name]> };
}

export function machineClients(
  node: MachineNode,
  { machines = {} }: Machines<LoadedMachine>,
  ask?: AskCluster,
): Record<string, unknown> {
  const clientOf = (name: string, loaded: LoadedMachine): unknown => {
    const plain = machineNode(node, name, loaded, ask);
    // TypeScript cannot infer a typed client from a URL, so a state machine given that way always gets the generic
    // `MachineNode`.
    const isGivenAsUrl = loaded.location !== undefined && loaded.location.isDefinition !== true;
    return (isDefinition(loaded.made) && !isGivenAsUrl && loaded.made.client?.(plain as never)) || plain;
  };
  return Object.fromEntries(Object.entries(machines).map(([name, loaded]) => [name, clientOf(name, loaded)]));
}

export function machineNode(node: MachineNode, name: string, loaded: LoadedMachine, ask?: AskCluster): MachineNode {
  const { commands, values } = codecsOf(codecOf(loaded));
  const calls = new MachineCalls(node, name, values, ask);
  return {
    async apply(command, options) {
      sendHeldWrites();
      return calls.apply({ data: pack(command, commands) }, options);
    },
    read: async (query, options) => calls.read(pack(query, values), options),
    watch: (query, options) => calls.watch(pack(query, values), options),
  };
}
