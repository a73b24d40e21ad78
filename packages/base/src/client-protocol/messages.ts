/** The messages between `@raft/client` and the admin API. See docs/internals/client-protocol.md. */

import type { RaftEvent } from '../api/events.js';
import type { ApplyOptions, NodeInfo, ReadOptions } from '../api/types.js';
import type { Role } from '../contracts/configuration.js';
import type { RaftErrorJson } from '../contracts/errors.js';
import type { WireValue } from './values.js';

/** The WebSocket subprotocol. An incompatible change gets a new name. */
export const clientProtocol = 'raft-client.v1';

/** The header of the WebSocket handshake in which a client states its release: 14 for 0.14. */
export const releaseHeader = 'x-raft-release';

/** The most that a client has outstanding on a connection: commands, queries, and unread batches of each watch. */
export const clientWindows = Object.freeze({ applies: 1_024, reads: 1_024, batches: 16 });

export type ApplyFields = Pick<ApplyOptions, 'forward' | 'term' | 'trace' | 'requestId' | 'urgent'>;
export type ReadFields = Pick<ReadOptions, 'consistency' | 'maxStalenessMs' | 'minIndex'>;

export interface WatchFields {
  readonly from: number;
  /** 0 leaves it to the node. */
  readonly progressIntervalMs: number;
  /** How many batches the node may send before it gets more credit. */
  readonly credit: number;
}

/** A frame is a JSON array of messages. */
export type ClientMessage =
  /**
   * The session of the commands that follow in this frame, and the only term in which they may be appended. `inOrder` is that of
   * `SessionCommand`.
   */
  | readonly [type: 'session', session: string, acknowledged: number, term: number, inOrder?: boolean]
  | readonly [type: 'apply', id: number, sequence: number, timeoutMs: number, command: WireValue, fields?: ApplyFields]
  /**
   * Only in a binary frame, whose next bytes are commands of these lengths: in the log's form, or with `inCodec` as the
   * client's codec wrote them. Their ids and sequence numbers count up from those given.
   */
  | readonly [
      type: 'commands',
      id: number,
      sequence: number,
      timeoutMs: number,
      commands: { readonly lengths: readonly number[]; readonly inCodec?: boolean },
      fields?: ApplyFields,
    ]
  | readonly [type: 'read', id: number, timeoutMs: number, query: WireValue, fields: ReadFields]
  | readonly [type: 'watch', id: number, query: WireValue, fields: WatchFields]
  /** One of `adminOperations`. `cancel` aborts it. */
  | readonly [
      type: 'call',
      id: number,
      name: string,
      args: readonly unknown[],
      options: Readonly<Record<string, unknown>>,
    ]
  | readonly [type: 'next', id: number]
  | readonly [type: 'credit', id: number, batches: number]
  | readonly [type: 'cancel', id: number]
  /** Requests the applied index. The response precedes those to all later messages. */
  | readonly [type: 'index', id: number]
  /** `unsent` counts, by error code, the writes that have failed in the client without an attempt since its last report. */
  | readonly [type: 'ping', unsent?: Readonly<Record<string, number>>];

export type NodeMessage =
  | readonly [type: 'return', id: number, value: unknown]
  | readonly [type: 'event', event: RaftEvent]
  /** `term` is 0 for a read. */
  | readonly [type: 'result', id: number, index: number, term: number, value: WireValue]
  | readonly [type: 'batch', id: number, index: number, events: WireValue]
  | readonly [type: 'index', id: number, index: number]
  | readonly [type: 'error', id: number, error: RaftErrorJson]
  /** The first message, the response to a ping, and sent when the leader changes. */
  | readonly [type: 'status', status: NodeStatus]
  /** Why the node closes the connection. */
  | readonly [type: 'closing', error: RaftErrorJson];

export interface NodeStatus {
  /** The node's release: 14 for 0.14. 0.13.0 sends none. */
  readonly release?: number;
  readonly nodeId: string;
  readonly clusterId: string;
  /** The cluster UUID; empty until the node belongs to a cluster. */
  readonly clusterUuid: string;
  readonly term: number;
  /** Null unless the node is in contact with a leader that has a quorum. */
  readonly leader: string | null;
  /** The applied index. */
  readonly index: number;
  /** The number of members. */
  readonly members: number;
  /** The `adminUrl` of each member that has one. */
  readonly urls: readonly string[];
  /** The largest frame that the node accepts. */
  readonly maxFrameBytes: number;
  /** The setting that raises `maxFrameBytes`, and the size limit of a command. Both are for messages. */
  readonly frameSetting: string;
  readonly maxCommandBytes: number;
  /** The node and its carrier accept binary frames. */
  readonly takesBytes?: boolean;
  readonly service: {
    readonly role: Role;
    readonly quorumSize: number;
    readonly leaderNode?: NodeInfo | undefined;
    /** Set if clients are to trace their commands. */
    readonly tracing?: { readonly name: string; readonly sampleRate: number } | undefined;
  };
  /** See `ClusterInfo.restoredIndex`. */
  readonly restoredIndex?: number;
}
