// biome-ignore-all lint/complexity/noArguments: rejects surplus arguments without declaring them.

import type { MachineNode } from '@raft/client/internal';
import type { JsonFields, JsonValue, KvClient } from '@raft/kv';
import { type MachineSources, machineNode, type WithMachines } from '../machines/client.js';
import {
  checkOneForm,
  instantiate,
  loadMachine,
  type MachineSource,
  type Machines,
  mapMachines,
} from '../machines/source.js';
import { type ClusterService, withService } from '../service/api.js';
import { EagerWakes } from './eager-wakes.js';
import { checkInPlaceOfMap, withCheckedOptions } from './like-a-member.js';
import { startMember } from './member.js';
import { defaultHandlerWaitMs, isDuration, rules, type TestClusterOptions, timeOf } from './options.js';
import { clusterStopped, startProcess, type TestProcess } from './process.js';
import { Renewals } from './renewals.js';
import { testService } from './service.js';
import { VirtualTime } from './virtual-time.js';

/** A cluster in memory and in virtual time. Its functions can be destructured, and `await using` stops it. */
export interface TestCluster<V extends JsonValue | Uint8Array | JsonFields<V> = JsonValue>
  extends AsyncDisposable,
    ClusterService {
  /** The map, as the test's own process sees it. Calls complete without `advance`. */
  readonly kv: KvClient<V>;
  /**
   * Lets this many milliseconds pass. Resolves once the keys, leases, jobs and cron ticks that fell due are dealt with.
   */
  advance(ms: number): Promise<void>;
  /** The virtual date. */
  now(): Date;
  /** Starts another process of the application, which can be paused, partitioned, crashed and stopped. */
  addProcess(): TestProcess<V>;
  /** Stops all processes, without waiting for their handlers. Idempotent. */
  stop(): Promise<void>;
}

/**
 * Starts a cluster for a unit test: the real map on one member, with no port, file or native module. Its time stands
 * still between calls of `advance`, and is independent of a test runner's fake timers.
 *
 * @example
 * ```ts
 * import { createTestCluster } from '@raft/node/testing';
 *
 * const { kv, advance, stop } = await createTestCluster();
 * await kv.set('codes/ada', '1234', { ttlMs: 300_000 });
 * await advance(300_000);
 * console.log(await kv.get('codes/ada')); // null
 * await stop();
 * ```
 */
export function createTestCluster<M extends MachineSources>(
  options: TestClusterOptions & { readonly machines: M },
): Promise<{ addProcess(): TestProcess & WithMachines<M> } & TestCluster & WithMachines<M>>;
/** With typed values in the map, and typed machines: `createTestCluster<V, typeof machines>(…)`. */
export function createTestCluster<V extends JsonValue | Uint8Array | JsonFields<V>, M extends MachineSources>(
  options: TestClusterOptions & { readonly machines: M },
): Promise<{ addProcess(): TestProcess<V> & WithMachines<M> } & TestCluster<V> & WithMachines<M>>;
export function createTestCluster<V extends JsonValue | Uint8Array | JsonFields<V> = JsonValue>(
  options: TestClusterOptions & { readonly stateMachine: MachineSource },
): Promise<TestCluster<V> & MachineNode>;
export function createTestCluster<V extends JsonValue | Uint8Array | JsonFields<V> = JsonValue>(
  options?: TestClusterOptions & Machines<MachineSource>,
): Promise<TestCluster<V>>;
// This last overload is not generic, so that `ReturnType<typeof createTestCluster>` has the default type of values.
export function createTestCluster(options?: TestClusterOptions & Machines<MachineSource>): Promise<TestCluster>;
export async function createTestCluster(options?: TestClusterOptions & Machines<MachineSource>): Promise<TestCluster> {
  const { now, handlerWaitMs } = rules.create.check(options, arguments[1]) ?? {};
  checkOneForm(options ?? {}, rules.create);
  const start = timeOf(now ?? Date.now());
  const time = new VirtualTime(start, handlerWaitMs ?? defaultHandlerWaitMs);
  const loaded = await mapMachines(options ?? {}, loadMachine);
  const { stateMachine, machines } = await mapMachines(loaded, instantiate);
  if (stateMachine !== undefined) checkInPlaceOfMap(stateMachine);
  const machine = new EagerWakes(
    { ...machines, ...(stateMachine && { stateMachine }) },
    stateMachine && 'stateMachine',
  );
  const member = await startMember(time, machine);
  const renewals = new Renewals(member, machine.map);
  time.setWall(start);
  const own = startProcess(time, member, renewals, loaded);
  const processes = [own];
  let stopping: Promise<void> | undefined;

  const stopAll = async (): Promise<void> => {
    time.handlers.giveUp();
    try {
      await Promise.all(processes.map((process) => process.shutDown()));
      await time.through(member.stop({ graceful: false }));
    } finally {
      time.close();
    }
  };
  const stop = (): Promise<void> => {
    stopping ??= stopAll();
    return stopping;
  };

  const cluster: Omit<TestCluster, keyof ClusterService> = {
    kv: own.process.kv,
    ...(options?.machines && { machines: own.process.machines }),
    ...(loaded.stateMachine &&
      withCheckedOptions(machineNode(member as MachineNode, 'stateMachine', loaded.stateMachine))),
    async advance(ms) {
      if (!isDuration(ms)) {
        const given = typeof ms === 'number' || ms === undefined ? ms : `a value of type ${typeof ms}`;
        throw rules.advance.error(`was given ${given}, but takes a number of milliseconds, 0 or more: advance(60_000)`);
      }
      rules.advance.check(undefined, arguments[1]);
      if (stopping !== undefined) throw clusterStopped();
      await time.advance(ms);
    },
    now: () => new Date(time.wallNow()),
    addProcess() {
      rules.addProcess.check(arguments[0]);
      if (stopping !== undefined) throw clusterStopped();
      const added = startProcess(time, member, renewals, loaded);
      processes.push(added);
      return added.process;
    },
    stop,
    [Symbol.asyncDispose]: stop,
  };
  return withService(cluster, testService(member, time));
}
