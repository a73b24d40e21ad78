import { RaftError, type TlsOptions } from '@raft/core';
import type { CircuitLimits } from '@raft/resilience';

/** Compression of single messages (RFC 1950), used towards peers that can read it. */
export interface CompressionOptions {
  /** Default false. Reading compressed messages needs no option. */
  readonly enabled?: boolean;
  /** 1 (fastest) to 9 (smallest). Default 6. */
  readonly level?: number;
  /** Messages of fewer bytes go as they are. Default 1024. */
  readonly thresholdBytes?: number;
}

/** What every transport between processes can be told. */
export interface TransportOptions {
  /** Host name or address to listen on. Default `0.0.0.0`: every IPv4 address; `::` is every address. */
  readonly host?: string;
  /** Port to listen on, 0–65535. Default 7000. 0: any free one, see `Transport.address()`. */
  readonly port?: number;
  /**
   * What peers dial when no configuration tells them better. Default `host`; where that is a wildcard, the address that
   * this node's connections come from.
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
   * How long a peer that is being written to may give no sign of life, in milliseconds, before the connection counts as
   * lost. Default 10,000. For votes and heartbeats it is at most eight times `TransportContext.maxReconnectDelayMs`, so
   * that they soon find another way after a partition. For entries and snapshots it is about as short, plus the time that the
   * bytes in flight need at the rate measured on the connection.
   */
  readonly timeoutMs?: number;
  /**
   * How long a connection may take until its handshake is done, in milliseconds. Default 5000. For votes and heartbeats it
   * is less at first, as with `timeoutMs`, and twice as long after each failure.
   */
  readonly connectionTimeoutMs?: number;
  /**
   * A connection without messages is closed after this many milliseconds, to be opened again when needed. Default 5
   * minutes. 0: never.
   */
  readonly idleTimeoutMs?: number;
  /** Whether connections are asked for signs of life. False: a peer that vanishes is noticed after minutes. Default true. */
  readonly keepAlive?: boolean;
  /** How often a connection without messages is asked, in milliseconds. Default 30,000. */
  readonly keepAliveIntervalMs?: number;
  /** How long the sign of life may take then, in milliseconds, before the connection counts as lost. Default 10,000. */
  readonly keepAliveTimeoutMs?: number;
  /** Inbound connections at a time; a peer uses up to three. Default 100. More are refused and logged. */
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
  readonly compression?: CompressionOptions;
  /** Encrypts, and tells by certificates who is there. Default: plain connections. */
  readonly tls?: TlsOptions;
  /**
   * Known to every node of the cluster. Whoever does not prove to know it is refused. For networks without TLS: it keeps
   * strangers out, and hides nothing. Fewer than 16 characters can be found by trying them all on one recorded handshake.
   * Default: none.
   */
  readonly clusterSecret?: string;
  /**
   * When connections to a peer for entries and snapshots are no longer tried for a while. Votes and heartbeats always
   * are, and close the circuit as soon as they get through.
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
 * Fills in the defaults. Throws `RAFT_INVALID_CONFIG` that names every option out of range.
 *
 * @param name of the transport, for the message
 */
export function resolveOptions(name: string, options: TransportOptions): TransportSettings {
  const maxMessageBytes = options.maxMessageBytes ?? 4 * mebibyte;
  const settings: TransportSettings = {
    host: '0.0.0.0',
    port: 7000,
    timeoutMs: 10_000,
    connectionTimeoutMs: 5_000,
    idleTimeoutMs: 300_000,
    keepAlive: true,
    keepAliveIntervalMs: 30_000,
    keepAliveTimeoutMs: 10_000,
    maxConnections: 100,
    maxQueueBytes: Math.max(5 * maxMessageBytes, 32 * mebibyte),
    multiplexing: true,
    circuitBreaker: {},
    ...defined(options),
    maxMessageBytes,
    compression: { enabled: false, level: 6, thresholdBytes: 1024, ...defined(options.compression ?? {}) },
  };
  const problems = problemsOf(settings);
  if (problems.length === 0) return settings;
  throw new RaftError('RAFT_INVALID_CONFIG', `the ${name} transport cannot use ${problems.join('; ')}`, {
    details: { problems },
  });
}

/** An option set to undefined is an option left out. */
function defined<T extends object>(options: T): T {
  return Object.fromEntries(Object.entries(options).filter(([, value]) => value !== undefined)) as T;
}

function problemsOf(settings: TransportSettings): string[] {
  const { compression, maxMessageBytes } = settings;
  const ranges: readonly (readonly [string, number, number, number])[] = [
    ['port', settings.port, 0, 65_535],
    ['advertisePort', settings.advertisePort ?? 1, 1, 65_535],
    ['maxMessageBytes', maxMessageBytes, 65_536, 1024 * mebibyte],
    ['timeoutMs', settings.timeoutMs, 1, maxTimerMs],
    ['connectionTimeoutMs', settings.connectionTimeoutMs, 1, maxTimerMs],
    ['idleTimeoutMs', settings.idleTimeoutMs, 0, maxTimerMs],
    ['keepAliveIntervalMs', settings.keepAliveIntervalMs, 1, maxTimerMs],
    ['keepAliveTimeoutMs', settings.keepAliveTimeoutMs, 1, maxTimerMs],
    ['maxConnections', settings.maxConnections, 1, 1_000_000],
    ['maxQueueBytes', settings.maxQueueBytes, maxMessageBytes, Number.MAX_SAFE_INTEGER],
    ['compression.level', compression.level, 1, 9],
    ['compression.thresholdBytes', compression.thresholdBytes, 0, Number.MAX_SAFE_INTEGER],
  ];
  const problems = ranges
    .filter(([, value, min, max]) => !(Number.isInteger(value) && value >= min && value <= max))
    .map(([name, value, min, max]) => `${name} = ${value}, which is no integer from ${min} to ${max}`);
  if (settings.host === '') problems.push('an empty host');
  if (settings.advertiseAddress === '') problems.push('an empty advertiseAddress');
  if (settings.clusterSecret === '') problems.push('an empty clusterSecret');
  return problems;
}
