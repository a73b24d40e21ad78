import { createReadStream } from 'node:fs';
import { invalidArgument } from '@raft/base/helpers';
import type { MachineNode } from '@raft/client/internal';
import { MemoryNetwork, memoryStorage, memoryTransport, type RaftError, RaftNode, type StateMachine } from '@raft/core';
import { HistoryFiles } from '@raft/core/storage';
import { KvClient, type KvNode } from '@raft/kv';
import { decryptBackup, type EncryptionKey } from '@raft/security';
import { type MachineSources, machineClients, type WithMachines } from './machines/client.js';
import { createMachine } from './machines/code.js';
import { loadMachine, mapMachines } from './machines/source.js';

/** A past state. Its time stands still, so nothing expires. Writes and watches are rejected. */
export interface PastState<M extends MachineSources> extends WithMachines<M>, AsyncDisposable {
  readonly kv: KvClient;
  /** The last entry whose effects it contains. */
  readonly index: number;
}

/** Replays the history at `path` in memory, up to the entry before `target`. */
export async function replayBackup<M extends MachineSources>(
  path: string,
  target: number | Date,
  machines: M | undefined,
  keys: readonly EncryptionKey[] | undefined,
): Promise<PastState<M>> {
  const read = (file: string): AsyncIterable<Uint8Array> => decryptBackup(createReadStream(file), keys ?? []);
  const { path: file, index, nodeId, clusterId } = await (await HistoryFiles.open(path, read)).find(target);
  const loaded = await mapMachines({ machines: machines ?? {} }, loadMachine);
  let stateMachine: StateMachine | undefined = (await createMachine(loaded)).stateMachine;
  const storage = memoryStorage();
  await RaftNode.restore(read(file), storage, { before: index + 1, address: 'memory', port: 1 });
  // Its start replays the history. With `join`, it then waits for another member, and so appends nothing.
  const transport = memoryTransport({ network: new MemoryNetwork(), port: 1 });
  const node = new RaftNode({ nodeId, clusterId, storage, transport, stateMachine, join: 'memory:2' });
  await node.start().catch((cause: RaftError) => {
    if (cause.code !== 'RAFT_SNAPSHOT_FAILED') throw cause;
    const next = 'If the cluster uses the option stateMachine, restore it with raft restore --before';
    throw invalidArgument(`the history in ${path} is intact, but the map and machines cannot load it. ${next}`, {
      cause,
    });
  });
  await node.stop({ graceful: false });
  // A state machine that had no command yet is read in its initial state.
  const parts = stateMachine.raftHooks?.parts;
  parts?.onStartVersions?.(parts.supported);
  const reject = (): never => {
    throw invalidArgument('a past state can only be read, and only until it is disposed');
  };
  const past: unknown = {
    apply: async () => reject(),
    applyMany: async () => reject(),
    watch: reject,
    read: async (query: unknown) => ({ value: await (stateMachine ?? reject()).query?.(query), index }),
  };
  return {
    index,
    // These clients need no more of a node than the methods above.
    kv: new KvClient(past as KvNode),
    machines: machineClients(past as MachineNode, loaded) as WithMachines<M>['machines'],
    async [Symbol.asyncDispose]() {
      stateMachine = undefined;
    },
  };
}
