import type { Codec, ServedNode } from '@raft/base';
import type { NodeStatus } from '@raft/base/client-protocol';
import type { ByteBudget, Pacer } from '@raft/base/internal';
import type { WatchCount } from './watches.js';

/** What the connections of a server share. */
export interface Host {
  readonly node: ServedNode;
  readonly codec: Codec<unknown>;
  readonly budget: ByteBudget;
  readonly maxFrameBytes: number;
  readonly watches: WatchCount;
  /** These pace the parsing of large frames and the proposing of commands, each in order of arrival. */
  readonly frames: Pacer;
  readonly commands: Pacer;
  readonly metrics: (() => Promise<{ readonly body: string } | undefined>) | undefined;
  status(): NodeStatus;
  /** The JSON text of an error. */
  describe(error: unknown): string;
}
