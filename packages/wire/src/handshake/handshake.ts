import type { NodeDescription } from '@raft/base';
import type { Lane } from '@raft/base/helpers';

/** A node's size limits; 0 means unspecified. */
export interface Limits {
  /** Bytes of an encoded, uncompressed message. */
  readonly maxMessageBytes: number;
  /** Bytes of one command of the state machine. */
  readonly maxCommandBytes: number;
}

/** The protocol versions that a node supports, inclusive. */
export interface VersionRange {
  readonly min: number;
  readonly max: number;
}

/** The protocol versions of this package. */
export const supportedVersions: VersionRange = Object.freeze({ min: 1, max: 1 });

/** The dialler's first frame on a connection. */
export interface Handshake {
  readonly versions: VersionRange;
  /** The dialler's release: 14 for 0.14. 0.13.0 sends none. */
  readonly release?: number;
  /** Optional features. A feature is used if both sides advertise it; unknown ones are ignored. */
  readonly features: readonly string[];
  readonly clusterId: string;
  readonly nodeId: string;
  /** The expected id of the acceptor, or `anyNode`. */
  readonly targetId: string;
  readonly incarnation: string;
  /** Random per transport start. A new value means that the peer restarted. */
  readonly session: string;
  /** The dialler's advertised address. Empty: the source address of this connection. */
  readonly address: string;
  readonly port: number;
  /** What the connection is for. */
  readonly lane: Lane;
  /** Tells connections of one lane apart; empty when there is one for the whole lane. */
  readonly channel: string;
  readonly limits: Limits;
  /** Random bytes for the proofs of a cluster secret; empty without one. */
  readonly nonce: Uint8Array;
}

/** The acceptor's reply to a handshake. */
export interface HandshakeReply {
  /** The negotiated version; 0 in a rejection. */
  readonly version: number;
  /** As in the handshake. */
  readonly release?: number;
  readonly features: readonly string[];
  readonly clusterId: string;
  readonly nodeId: string;
  readonly incarnation: string;
  readonly session: string;
  readonly limits: Limits;
  /** As in the handshake. */
  readonly nonce: Uint8Array;
  /** Why the handshake was rejected; null if it was accepted. */
  readonly refusal: Refusal | null;
  /** Only for `anyNode`, and may be absent. */
  readonly description?: NodeDescription;
}

/**
 * `version`: no common version, or a release that is too old. `cluster`: another cluster. `target`: not the expected node. `identity`: both ends have
 * the same node id. `limit`: too many connections. `authentication`: the other side failed to authenticate. `other`: a
 * reason unknown to this version.
 */
export type RefusalReason = 'version' | 'cluster' | 'target' | 'identity' | 'limit' | 'authentication' | 'other';

export interface Refusal {
  readonly reason: RefusalReason;
  /** For an operator: which values did not match. */
  readonly message: string;
}

/** The target of a dialler that only asks who is at an address. The connection ends after the handshake. */
export const anyNode = '--any--';

/** In a handshake, a feature that begins so names a secret of the dialler. */
export const keyFeaturePrefix = 'key:';

/** In a handshake reply: the acceptor encrypts with its secret. Without it, a dialler of 0.14.0 would send plain text. */
export const keyedFeature = 'tls-psk';
