// biome-ignore-all lint/complexity/noArguments: rejects surplus arguments without declaring them.

import { checkNodeVersion } from '@raft/base/helpers';
import { clientClock, detached } from '@raft/base/internal';
import type { RemoteNode } from '@raft/client';
import { clusterAsker, type UntypedMachine } from '@raft/client/internal';
import type { StopOptions } from '@raft/core';
import type { JsonFields, JsonValue, KvClient, KvNode } from '@raft/kv';
import { KvClient as MapClient } from '@raft/kv/internal';
import { untilLoaded } from './host/loading.js';
import { Membership } from './host/membership.js';
import { rejectInMemberThread } from './host/placement.js';
import { checkJoinOptions, type JoinOptions, stopRules } from './join-options.js';
import { type MachineSources, machineClients, type WithMachines } from './machines/client.js';
import {
  allOf,
  type LoadedMachine,
  loadMachine,
  type MachineSource,
  type Machines,
  mapMachines,
} from './machines/source.js';
import { type ClusterService, withService } from './service/api.js';
import { remoteService } from './service/remote.js';

interface Joined extends AsyncDisposable, ClusterService {
  /**
   * Takes no new locks or jobs, and gives running jobs and cron runs `timeoutMs` to finish. Then it aborts all signals,
   * and waits for the holders. What they do not release expires, unless `releaseAfterMs` is given. Then the member, if
   * this process runs it, passes to another process of its directory or transfers leadership. Idempotent.
   */
  stop(options?: StopOptions): Promise<void>;
  /** Resolves after `stop`, and rejects if the member fails. A rejection that nobody handles ends the process. */
  readonly closed: Promise<void>;
}

/** This process's handle to a cluster. `await using` stops it. */
export interface JoinedCluster<V extends JsonValue | Uint8Array | JsonFields<V> = JsonValue> extends Joined {
  readonly kv: KvClient<V>;
}

/** Like `JoinedCluster`, for a custom state machine in place of the map. */
export interface JoinedStateMachine<C = unknown, R = unknown, Q = unknown, A = unknown>
  extends Joined,
    Pick<RemoteNode<C, R, Q, A>, 'apply' | 'applyMany' | 'read' | 'watch'> {}

/**
 * Joins this process to a cluster, and resolves when the cluster can be used. A member runs in a thread of its own. Its
 * first start waits for all of `peers`, and later ones for a majority.
 *
 * @example
 * ```ts
 * import { joinCluster } from '@raft/node';
 *
 * const { kv, stop } = await joinCluster({
 *   id: 'a', // 'b' and 'c' on the other machines
 *   peers: 'a=10.0.0.1:7000,b=10.0.0.2:7000,c=10.0.0.3:7000',
 *   dir: 'data',
 *   secret: process.env.CLUSTER_SECRET,
 * });
 * for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => stop());
 * // npm repeats a Ctrl-C at once. Only a later one kills.
 * process.once('SIGINT', () => setTimeout(() => process.removeAllListeners('SIGINT'), 1_000).unref());
 * await kv.set('greeting', 'hello');
 * ```
 */
export function joinCluster<M extends MachineSources>(
  options: JoinOptions & { readonly machines: M },
): Promise<JoinedCluster & WithMachines<M>>;
/**
 * With typed values in the map. TypeScript infers no type argument once one is given, so for typed `machines` write
 * `joinCluster<V, typeof machines>(…)`.
 */
export function joinCluster<
  V extends JsonValue | Uint8Array | JsonFields<V>,
  M extends MachineSources = MachineSources,
>(
  options: JoinOptions & { readonly machines: M },
): Promise<JoinedCluster<V> & WithMachines<string extends keyof M ? Record<string, UntypedMachine> : M>>;
export function joinCluster<V extends JsonValue | Uint8Array | JsonFields<V> = JsonValue>(
  options: JoinOptions & { readonly stateMachine?: undefined; readonly machines?: MachineSources | undefined },
): Promise<JoinedCluster<V>>;
// If no overload matches, the compiler reports the error of the last overload. So this overload accepts `machines`.
// Otherwise a mistake in any other option would be reported as an error in `machines`.
export function joinCluster<C = unknown, R = unknown, Q = unknown, A = unknown>(
  options: JoinOptions &
    (
      | { readonly stateMachine: MachineSource; readonly machines?: undefined }
      | { readonly stateMachine: never; readonly machines: MachineSources }
    ),
): Promise<JoinedStateMachine<C, R, Q, A>>;
export async function joinCluster(given: JoinOptions): Promise<JoinedCluster | JoinedStateMachine> {
  checkNodeVersion();
  const options = checkJoinOptions(given, arguments[1]);
  if (allOf(options).length > 0) rejectInMemberThread();
  // Leave the caller's async context. Connections and threads outlive this call, and their listeners would otherwise
  // run in the context of whichever request made it.
  return detached(() => join(options));
}

async function join(options: ReturnType<typeof checkJoinOptions>): Promise<JoinedCluster | JoinedStateMachine> {
  const loaded = await untilLoaded(mapMachines(options, loadMachine), options, 'the state machines');
  const membership = await Membership.join(options, loaded);
  try {
    return await handleOf(membership, options, loaded);
  } catch (error) {
    // The caller gets no handle to stop the member with.
    await membership.stop({ graceful: false }).catch(() => {});
    throw error;
  }
}

async function handleOf(
  membership: Membership,
  options: ReturnType<typeof checkJoinOptions>,
  loaded: Machines<LoadedMachine>,
): Promise<JoinedCluster | JoinedStateMachine> {
  const service = await remoteService(membership, options);
  const { client, renewer } = membership;
  // `stop` is often passed to `process.once`, which calls it with the name and number of a signal.
  const stop = async (how?: StopOptions): Promise<void> => membership.stop(stopRules.ofListener(how) ?? {});
  const joined = { stop, closed: membership.closed, [Symbol.asyncDispose]: () => stop() };
  const node = {
    apply: client.apply.bind(client),
    applyMany: client.applyMany.bind(client),
    read: client.read.bind(client),
    watch: client.watch.bind(client),
    holdings: client.holdings,
    ...(renewer && { renewer }),
  };
  const ask = clusterAsker((how) => service.call('clusterInfo', [], how));
  if (options.stateMachine === undefined) {
    return withService(
      {
        ...joined,
        ...(options.machines && { machines: machineClients({ ...node, watch: membership.watch }, loaded, ask) }),
        kv: new MapClient({ ...node, commandHooks: client.commandHooks } as KvNode, { clock: clientClock }),
      },
      service,
    );
  }
  return withService({ ...joined, ...node, watch: membership.watch }, service);
}
