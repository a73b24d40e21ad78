import type { Message, PeerAddress, TransportContext } from '@raft/core';
import type { Circuits } from '@raft/resilience';
import type { Carrier } from './carrier.js';
import type { Compressor } from './compressor.js';
import type { LogThrottle } from './log-throttle.js';
import type { TransportSettings } from './options.js';
import type { PeerLimitsTable } from './peer-limits.js';
import type { TrafficCounter } from './traffic.js';

/** What the parts of one started transport share. */
export interface Environment {
  readonly context: TransportContext;
  readonly settings: TransportSettings;
  readonly carrier: Carrier;
  readonly compressor: Compressor;
  readonly circuits: Circuits;
  readonly traffic: TrafficCounter;
  readonly peerLimits: PeerLimitsTable;
  readonly throttle: LogThrottle;
  /** Drawn at this start: tells peers that connections to an earlier process are dead. */
  readonly session: string;
  /** A message as a frame. What goes to several peers is encoded once. Throws `RAFT_INTERNAL`. */
  encode(message: Message): Buffer;
  /** Where this node states that it can be dialled. */
  stated(): Omit<PeerAddress, 'id'>;
}
