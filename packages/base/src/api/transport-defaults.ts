/** The defaults that the options of a transport and the keys of a configuration share. */
export const transportDefaults = {
  maxMessageBytes: 4 * 1024 * 1024,
  timeoutMs: 10_000,
  connectionTimeoutMs: 5_000,
  idleTimeoutMs: 300_000,
  keepAlive: true,
  keepAliveIntervalMs: 30_000,
  keepAliveTimeoutMs: 10_000,
  maxConnections: 100,
  multiplexing: true,
  compression: { enabled: false, level: 6, thresholdBytes: 1024 },
};
