import { transportDefaults as defaults } from '@raft/base/helpers';
import { type GroupConfig, group, key } from '../schema/key.js';
import { choice, count, duration, flag, size } from '../schema/value-type.js';

const KiB = 1_024;
const MiB = 1_024 * KiB;

export const transport = group('Communication between nodes.', {
  type: key(
    '`grpc`, `tcp`, or `memory`, which reaches only nodes of the same process.',
    choice(['grpc', 'tcp', 'memory']),
    'grpc',
  ),
  max_message_size: key(
    'The maximum message size. Snapshots are sent in chunks that fit. For larger commands, also raise ' +
      '`raft.max_command_bytes`.',
    size({ min: 64 * KiB, max: 1_024 * MiB }),
    defaults.maxMessageBytes,
  ),
  timeout: key(
    'A connection that accepts no data for this long is considered lost.',
    duration({ min: 1 }),
    defaults.timeoutMs,
  ),
  connection_timeout: key(
    'The timeout for connecting, including the handshake.',
    duration({ min: 1 }),
    defaults.connectionTimeoutMs,
  ),
  idle_timeout: key(
    'A connection without messages is closed after this time, and opened again when needed. 0 is never.',
    duration(),
    defaults.idleTimeoutMs,
  ),
  keep_alive: key(
    'Send keepalive pings on open connections, to detect a dead peer sooner.',
    flag(),
    defaults.keepAlive,
  ),
  keep_alive_interval: key('The interval between keepalive pings.', duration({ min: 1 }), defaults.keepAliveIntervalMs),
  keep_alive_timeout: key(
    'How long to wait for a keepalive response before the connection is considered lost.',
    duration({ min: 1 }),
    defaults.keepAliveTimeoutMs,
  ),
  max_connections: key(
    'The maximum number of inbound connections; more are rejected.',
    count({ min: 1, max: 1_000_000 }),
    defaults.maxConnections,
  ),
  enable_compression: key(
    'Compress messages to other nodes. Useful on slow networks only. Compressed messages are always accepted.',
    flag(),
    defaults.compression.enabled,
  ),
  compression_level: key(
    'A lower level is faster, and a higher one compresses more.',
    count({ min: 1, max: 9 }),
    defaults.compression.level,
  ),
  compression_threshold: key('Smaller messages are sent uncompressed.', size(), defaults.compression.thresholdBytes),
  enable_multiplexing: key(
    'One connection for each peer and lane. `false`: one connection for each type of message.',
    flag(),
    defaults.multiplexing,
  ),
});

export type TransportConfig = GroupConfig<typeof transport>;
