import type { Clock, Logger, Storage, Transport } from '@raft/base';
import type { Emitter } from '@raft/base/internal';
import type { Replica } from '../../consensus/replica.js';
import type { ResolvedOptions } from '../config/options.js';
import type { Observers } from '../loop/observers.js';

/** A node's options. Most components do not depend on the types of its commands, results, queries and answers. */
export type NodeOptions<C = unknown, R = unknown, Q = unknown, A = unknown> = ResolvedOptions<C, R, Q, A>;

/**
 * The dependencies that every component of a running node may use, built once per node. A component that needs other
 * components lists them in an interface that extends this one.
 */
export interface NodeContext<C = unknown, R = unknown, Q = unknown, A = unknown> {
  readonly nodeId: string;
  /** Options that can change at run time change in place, so read them at the time of use. */
  readonly options: Omit<NodeOptions<C, R, Q, A>, keyof NodeContext>;
  /** Its timers are cancelled when the node stops. */
  readonly clock: Clock;
  readonly logger: Logger;
  readonly emitter: Emitter;
  readonly observers: Observers;
  readonly storage: Storage;
  readonly transport: Transport;
  /** The node's Raft state. An input that has effects goes through `Driver.input`, which schedules them. */
  readonly replica: Replica;
  /** Stops the node. An error that is not a `RaftError` counts as a storage failure. */
  onFailure(error: unknown): void;
}
