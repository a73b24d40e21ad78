import type { Names } from '@raft/base/helpers';
import type { Message, PeerAddress, TransportContext } from '@raft/core';
import type { Circuits } from '@raft/resilience';
import type { Carrier } from './carrier.js';
import type { Compressor } from './compressor.js';
import type { LogThrottle } from './log-throttle.js';
import type { TransportSettings } from './options.js';
import type { PeerLimitsTable } from './peer-limits.js';
import type { Secrets } from './secrets.js';
import type { TrafficCounter } from './traffic.js';

/** State shared by the parts of one started transport. */
export interface Environment {
  readonly context: TransportContext;
  readonly settings: TransportSettings;
  readonly carrier: Carrier;
  readonly names: Names;
  readonly compressor: Compressor;
  readonly circuits: Circuits;
  readonly traffic: TrafficCounter;
  readonly peerLimits: PeerLimitsTable;
  readonly secrets: Secrets;
  readonly throttle: LogThrottle;
  /** Random per start. Tells peers that connections to an earlier process are dead. */
  readonly session: string;
  /** Encodes a message as a frame, once for all peers. Throws `RAFT_INTERNAL`. */
  encode(message: Message): Buffer;
  /** This node's advertised address. */
  advertised(): Omit<PeerAddress, 'id'>;
}
