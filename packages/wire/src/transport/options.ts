import { isLoopbackHost, OptionRules, transportDefaults } from '@raft/base/helpers';
import type { TlsOptions } from '@raft/core';
import type { CircuitLimits } from '@raft/resilience';
import { defaultPeerNames, isPeerName } from './peer-names.js';
import { protectionProblems } from './protection.js';

/**
 * Compression of single messages (RFC 1950), used towards peers that can read it. A leader does not wait for it, so a compressed
 * message may leave only after the leader's own sync.
 */
export interface CompressionOptions {
  /** Default false. Reading compressed messages needs no option. */
  readonly enabled?: boolean;
  /** 1 (fastest) to 9 (smallest). Default 6. */
  readonly level?: number;
  /** Smaller messages are not compressed. Default 1024. */
  readonly thresholdBytes?: number;
}

/** Options common to all network transports. */
export interface TransportOptions {
  /**
   * Host name or address to listen on; `0.0.0.0` is every IPv4 address, and `::` every address. Default `0.0.0.0`, or
   * `advertiseAddress` if that is on loopback. Beyond loopback, the transport needs `clusterSecret`, mutual `tls` with a
   * `ca`, or `allowUnauthenticated`.
   */
  readonly host?: string;
  /** Port to listen on, 0–65535. Default 7000. 0: any free one, see `Transport.address()`. */
  readonly port?: number;
  /**
   * The address that peers dial unless their configuration gives one. Default `host`; if that is a wildcard, the source
   * address of this node's connections.
   */
  readonly advertiseAddress?: string;
  /** The port that goes with `advertiseAddress`, 1–65535. Default: the port listened on. */
  readonly advertisePort?: number;
  /**
   * The largest message in bytes, encoded and uncompressed, that is sent or accepted. Default 4 MiB; 64 KiB–1 GiB. A
   * larger one is dropped and reported as a loss; one from a peer closes its connection.
   */
  readonly maxMessageBytes?: number;
  /**
   * How long a peer may stay unresponsive while messages are sent to it, in milliseconds, before the connection counts
   * as lost. Default 10,000. For votes and heartbeats it is at most eight times `TransportContext.maxReconnectDelayMs`,
   * so that they reconnect soon after a partition. For entries and snapshots it is about as short, plus the time that
   * the bytes in flight need at the connection's measured rate.
   */
  readonly timeoutMs?: number;
  /**
   * Timeout for connecting and the handshake, in milliseconds. Default 5000. For votes and heartbeats it starts lower,
   * as with `timeoutMs`, and doubles after each failure.
   */
  readonly connectionTimeoutMs?: number;
  /**
   * A connection without messages is closed after this many milliseconds, to be opened again when needed. Default 5
   * minutes. 0: never.
   */
  readonly idleTimeoutMs?: number;
  /** Whether to ping connections. If false, a vanished peer is detected only after minutes. Default true. */
  readonly keepAlive?: boolean;
  /** Ping interval of an idle connection, in milliseconds. Default 30,000. */
  readonly keepAliveIntervalMs?: number;
  /** How long to wait for the pong, in milliseconds, before the connection counts as lost. Default 10,000. */
  readonly keepAliveTimeoutMs?: number;
  /** Maximum inbound connections; a peer uses up to three. Default 100. Further ones are rejected and logged. */
  readonly maxConnections?: number;
  /**
   * Bytes that may wait for one peer in one lane, at least `maxMessageBytes`. Default five times `maxMessageBytes`, and no
   * less than 32 MiB. What does not fit is dropped and reported as a loss; so this must exceed the bytes that the node
   * keeps in flight to a follower (`maxInflightBytes`, 16 MiB).
   */
  readonly maxQueueBytes?: number;
  /**
   * One connection for each peer and lane. False: one for each type of message, up to sixteen a peer, and only messages
   * of one type stay in order. Default true.
   */
  readonly multiplexing?: boolean;
  /** Deflates large messages, for peers that support it. Worth its CPU time on slow networks only. Default: off. */
  readonly compression?: CompressionOptions;
  /** Encrypts connections and authenticates peers by certificate. Default: no certificates. */
  readonly tls?: TlsOptions;
  /**
   * A random secret that all nodes share. It keeps other peers out, and encrypts the connections unless `tls` does. Beyond
   * loopback, it needs 16 characters or more. Default: none.
   */
  readonly clusterSecret?: string | undefined;
  /** Up to eight secrets that other nodes may still have during a change of `clusterSecret`. Default: none. */
  readonly previousClusterSecrets?: readonly string[];
  /**
   * Also connects to peers that have no secret, in plain text. Anyone who reaches the port can then read and change the
   * data. Default false.
   */
  readonly allowUnauthenticated?: boolean;
  /**
   * When to pause dialling a failing peer for entries and snapshots. Votes and heartbeats are never paused, and close
   * the circuit as soon as they get through.
   */
  readonly circuitBreaker?: CircuitLimits;
}

type Unset = 'advertiseAddress' | 'advertisePort' | 'tls' | 'clusterSecret';

/** The options with every default filled in. */
export interface TransportSettings
  extends Required<Omit<TransportOptions, Unset | 'compression'>>,
    Pick<TransportOptions, Unset> {
  readonly compression: Required<CompressionOptions>;
}

const mebibyte = 1024 * 1024;
const maxTimerMs = 2 ** 31 - 1;

/**
 * Fills in the defaults. Throws `RAFT_INVALID_CONFIG` that names every option out of range, or if the port would be open
 * to anyone.
 *
 * @param name of the transport, for the message
 */
export function resolveOptions(name: string, options: TransportOptions): TransportSettings {
  const maxMessageBytes = options.maxMessageBytes ?? transportDefaults.maxMessageBytes;
  const { advertiseAddress = '' } = options;
  const settings: TransportSettings = {
    host: isLoopbackHost(advertiseAddress) ? advertiseAddress : '0.0.0.0',
    port: 7000,
    ...transportDefaults,
    maxQueueBytes: Math.max(5 * maxMessageBytes, 32 * mebibyte),
    circuitBreaker: {},
    previousClusterSecrets: [],
    allowUnauthenticated: false,
    ...defined(options),
    maxMessageBytes,
    compression: { ...transportDefaults.compression, ...defined(options.compression ?? {}) },
  };
  checkSettings(name, settings);
  return settings;
}

/** An option set to undefined is an option left out. */
function defined<T extends object>(options: T): T {
  return Object.fromEntries(Object.entries(options).filter(([, value]) => value !== undefined)) as T;
}

function checkSettings(name: string, settings: TransportSettings): void {
  const { level, thresholdBytes } = settings.compression;
  const timer = { min: 1, max: maxTimerMs };
  const types = {
    port: { min: 0, max: 65_535 },
    advertisePort: { min: 1, max: 65_535 },
    maxMessageBytes: { min: 65_536, max: 1024 * mebibyte },
    timeoutMs: timer,
    connectionTimeoutMs: timer,
    idleTimeoutMs: { ...timer, min: 0 },
    keepAliveIntervalMs: timer,
    keepAliveTimeoutMs: timer,
    maxConnections: { min: 1, max: 1_000_000 },
    maxQueueBytes: { min: settings.maxMessageBytes },
    'compression.level': { min: 1, max: 9 },
    'compression.thresholdBytes': { min: 0 },
  };
  const problems: string[] = [];
  if (settings.host === '') problems.push('host: must not be empty');
  if (settings.advertiseAddress === '') problems.push('advertiseAddress: must not be empty');
  const { peerNames = defaultPeerNames } = settings.tls ?? {};
  if (!Array.isArray(peerNames) || peerNames.length === 0 || !peerNames.every(isPeerName)) {
    const examples = "'{id}.raft.svc', '*.raft.svc' or 'spiffe://example.org/{id}'";
    problems.push(`peerNames: must be a list of names such as ${examples}, not ${JSON.stringify(peerNames)}`);
  }
  const advertisePort = settings.advertisePort ?? undefined;
  const flat = { ...settings, advertisePort, 'compression.level': level, 'compression.thresholdBytes': thresholdBytes };
  new OptionRules({ call: `the ${name} transport cannot use these options`, types }).checkAll(flat, [
    ...problems,
    ...protectionProblems(settings),
  ]);
}
