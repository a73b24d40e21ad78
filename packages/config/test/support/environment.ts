/** Tests run in parallel, so only those about the admin API may use its default port. */
export const withoutAdmin = { RAFT_ADMIN_API__ENABLED: 'false' };

/** The same, and no leader steps down because the machine is busy with other tests. */
export const besideOthers = {
  ...withoutAdmin,
  RAFT_ADVANCED__DISK_STALL_TIMEOUT: '60s',
  RAFT_ADVANCED__LOOP_STALL_TIMEOUT: '60s',
};
