/** The checks that a member or its client makes, and that a test cluster would skip, because it calls its node directly. */
import { clientRules, type MachineNode } from '@raft/client/internal';
import { MemoryNetwork, memoryStorage, memoryTransport, RaftNode } from '@raft/core';
import type { StateMachineParts } from '../machines/source.js';

/** A test cluster runs the option `stateMachine` beside the map, so its own node never sees that state machine. */
export function checkInPlaceOfMap(parts: StateMachineParts): void {
  const transport = memoryTransport({ network: new MemoryNetwork(), port: 1 });
  // The constructor checks the options, and opens nothing.
  new RaftNode({ nodeId: 'test', storage: memoryStorage(), transport, ...parts });
}

export function withCheckedOptions(node: MachineNode): MachineNode {
  return {
    apply: async (command, options, surplus?: unknown) =>
      node.apply(command, clientRules.apply.check(options, surplus)),
    read: async (query, options, surplus?: unknown) => node.read(query, clientRules.read.check(options, surplus)),
    watch: (query, options, surplus?: unknown) => node.watch(query, clientRules.watch.check(options, surplus)),
  };
}
