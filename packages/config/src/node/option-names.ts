/**
 * The option that each key becomes, for the options that messages name. These tables build the options, and
 * `forOperators` reads them backwards. The keys of the tuning options are in core's `tuningOptions`.
 */

export const identityNames = {
  node_id: 'nodeId',
  cluster_id: 'clusterId',
  peers: 'peers',
  join: 'join',
  bootstrap_expect: 'bootstrapExpect',
  app_url: 'appUrl',
  zone: 'zone',
} as const;

export const joiningNames = {
  auto_join: 'autoJoin',
  auto_rejoin: 'autoRejoin',
  leave_on_stop: 'leaveOnStop',
  remove_unlisted_after: 'removeUnlistedAfterMs',
} as const;

export const replayNames = { skip_entries: 'skipEntries', check_replay: 'checkReplay' } as const;

/** Both servers have these keys, so a message names them without a group. */
export const bufferNames = {
  max_buffered_bytes: 'maxBufferedBytes',
  max_connection_buffered_bytes: 'maxConnectionBufferedBytes',
} as const;

export const adminAccessNames = { allow_unauthenticated: 'allowUnauthenticated', cors_origins: 'corsOrigins' } as const;

export const adminLimitNames = {
  max_event_streams: 'maxEventStreams',
  max_client_connections: 'maxClientConnections',
  max_client_watches: 'maxClientWatches',
} as const;
