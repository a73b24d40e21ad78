import { createReadStream } from 'node:fs';
import { type ExactTime, epochMsOf, invalidArgument, OptionRules } from '@raft/base/helpers';
import type { MachineNode } from '@raft/client/internal';
import { MemoryNetwork, memoryStorage, memoryTransport, type RaftError, RaftNode, type StateMachine } from '@raft/core';
import { HistoryFiles } from '@raft/core/storage';
import { KvClient, type KvNode } from '@raft/kv';
import { decryptBackup, type EncryptionKey } from '@raft/security';
import { type MachineSources, machineClients, type WithMachines } from './machines/client.js';
import { createMachine } from './machines/code.js';
import { isInstance, loadMachine, machinesProblem, mapMachines } from './machines/source.js';

/** See {@link openBackup}. */
export interface OpenBackupOptions<M extends MachineSources> {
  /** The first entry that is left out: its index, as `raft history` prints it, or its time. */
  readonly before: number | ExactTime;
  /** The state machines beside the map, with the code that ran then. An instance is not allowed. */
  readonly machines?: M;
  /** The values that `backup.encryption_key` has had. */
  readonly keys?: readonly EncryptionKey[];
}

/** A past state. Its time stands still, so nothing expires. Writes and watches are rejected. */
export interface PastState<M extends MachineSources> extends WithMachines<M>, AsyncDisposable {
  readonly kv: KvClient;
  /** The last entry whose effects it contains. */
  readonly index: number;
}

const rules = new OptionRules({
  call: 'openBackup',
  types: {
    before: 'unknown',
    machines: machinesProblem,
    keys: (keys) => (Array.isArray(keys) ? undefined : 'an array'),
  },
});

/**
 * Loads a past state into memory, from `backup.directory` or one of its history files. It needs no cluster.
 *
 * @throws {RaftError} `RAFT_VALIDATION` if the history lacks that state, and `RAFT_STATE_MACHINE_FAILED` if `machines`
 * replay it differently.
 */
export async function openBackup<M extends MachineSources = Record<never, never>>(
  path: string,
  options: OpenBackupOptions<M>,
): Promise<PastState<M>> {
  const { before, machines, keys } = rules.required(options);
  const target = typeof before === 'number' ? before : new Date(epochMsOf(before));
  if (!Number.isSafeInteger(Number(target))) throw rules.error('needs before: an index, or a Date');
  if (Object.values(machines ?? {}).some(isInstance)) {
    throw rules.error('would overwrite the state of an instance in machines: give its class');
  }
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
