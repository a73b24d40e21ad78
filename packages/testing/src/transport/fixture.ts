import type { TlsOptions, Transport } from '@raft/core';
import type { TestCertificates } from './certificates.js';

export interface TransportSettings {
  /** The port to listen on, 0 for any: a test that restarts a node asks for the one it had. */
  readonly port: number;
  /** The largest message to send and to accept, where the transport has such a limit. */
  readonly maxMessageBytes: number;
  /** The node that will start the transport, for choosing its certificate. One test has other ids than `a`, `b` and `c`: `create` may throw for them. */
  readonly nodeId: string;
  /** Only in tests that need `certificates`. Undefined: none, also where others have them. */
  readonly tls?: TlsOptions | undefined;
  /** Only in tests that need `clusterSecret`. */
  readonly clusterSecret?: string;
  /** Timeout for connecting and the handshake. */
  readonly connectionTimeoutMs?: number;
}

/** Creates the transports of one test. */
export interface TransportFixture {
  /** Creates an unstarted transport. All transports of a fixture can reach each other. */
  create(settings: TransportSettings): Transport;
  /** Releases what the test has used; every transport has been stopped by then. */
  close?(): Promise<void>;
}

/** Optional capabilities of a transport. All default to true. The tests of those that are off are listed as skipped. */
export interface TransportCapabilities {
  /** Nodes are dialled over TCP at `address()`, so a proxy or any other client can connect. */
  readonly tcp: boolean;
  /** There are connections, and `onReachable` reports that one was made. */
  readonly connections: boolean;
  /** Cluster and target are checked before messages are delivered. */
  readonly handshake: boolean;
  /** A node with the receiver's own id is rejected. */
  readonly ownIdRefused: boolean;
  /** Messages of one lane do not wait for those of another. */
  readonly lanes: boolean;
  /** `maxMessageBytes` is enforced. */
  readonly messageLimit: boolean;
  /** A peer without the `clusterSecret` is rejected, and the secret encrypts the connections. */
  readonly clusterSecret: boolean;
  /** Messages have left, at their full size, when `flush` calls `done`. Turn it off for a transport that compresses. */
  readonly completeFlush?: boolean;
}

/** A requirement of a case. */
export type Need = keyof TransportCapabilities | 'certificates';

export interface TransportConformance {
  /** The transport's name, for test titles. */
  readonly name: string;
  /** Called before each test. */
  setup(): TransportFixture | Promise<TransportFixture>;
  readonly capabilities?: Partial<TransportCapabilities>;
  /** For the tests of TLS; without it they are left out. See `makeCertificates`. */
  certificates?(): Promise<TestCertificates>;
  /** Scales the number of hostile connections and corrupt streams: 1 for a quick run, 10 for a long one. Default 1. */
  readonly effort?: number;
  /** How long to wait for something that must happen, such as a delivery. Default 30,000. */
  readonly patienceMs?: number;
}
