import type { TransportConfig } from '@raft/config';
import { handedOn, type Observations, shownBy, type TestName } from './observation.js';

const timing = (title: string): TestName => ['transport-tcp/test/timing.test.ts', title];
const limits = (title: string): TestName => ['transport-tcp/test/limits.test.ts', title];
const effects = (title: string): TestName => ['transport-tcp/test/effects.test.ts', title];
const compression = (title: string): TestName => ['transport-tcp/test/compression.test.ts', title];

export const transport: Observations<TransportConfig> = {
  type: shownBy(['config/test/tls.slow.test.ts', '%s: nodes with enable_mtls talk to each other']),
  max_message_size: handedOn(
    { transport: { max_message_size: '8MiB' } },
    ['transport.maxMessageBytes', 8 * 1_024 * 1_024],
    limits('respects the limit that the peer states'),
  ),
  timeout: handedOn(
    { transport: { timeout: 70 } },
    ['transport.timeoutMs', 70],
    effects('a connection to an unresponsive peer is dropped after timeoutMs'),
  ),
  connection_timeout: handedOn(
    { transport: { connection_timeout: 70 } },
    ['transport.connectionTimeoutMs', 70],
    timing('a silent dialler is disconnected after connectionTimeoutMs'),
  ),
  idle_timeout: handedOn(
    { transport: { idle_timeout: 70 } },
    ['transport.idleTimeoutMs', 70],
    timing('an outgoing one is closed without a loss, and reopened for the next message'),
  ),
  keep_alive: handedOn(
    { transport: { keep_alive: false } },
    ['transport.keepAlive', false],
    timing('are not requested without keepAlive'),
  ),
  keep_alive_interval: handedOn(
    { transport: { keep_alive_interval: 70 } },
    ['transport.keepAliveIntervalMs', 70],
    timing('are requested periodically'),
  ),
  keep_alive_timeout: handedOn(
    { transport: { keep_alive_timeout: 70 } },
    ['transport.keepAliveTimeoutMs', 70],
    timing('that do not come within keepAliveTimeoutMs mean that the connection is lost'),
  ),
  max_connections: handedOn(
    { transport: { max_connections: 7 } },
    ['transport.maxConnections', 7],
    limits('peers over the limit are rejected with the reason, and the others are kept'),
  ),
  enable_compression: handedOn(
    { transport: { enable_compression: true } },
    ['transport.compression.enabled', true],
    compression('makes a large message small, towards a peer that can read it'),
  ),
  compression_level: handedOn(
    { transport: { compression_level: 9 } },
    ['transport.compression.level', 9],
    compression('makes messages smaller the higher its level is'),
  ),
  compression_threshold: handedOn(
    { transport: { compression_threshold: 70 } },
    ['transport.compression.thresholdBytes', 70],
    ['transport-tcp/test/compression.test.ts', 'below the threshold'],
  ),
  enable_multiplexing: handedOn(
    { transport: { enable_multiplexing: false } },
    ['transport.multiplexing', false],
    effects('without multiplexing each type of message has a connection of its own'),
  ),
};
