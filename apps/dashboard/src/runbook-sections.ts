/** The first steps of sections in docs/guides/operations.md, by their anchors. The page must help without a network. */
export const sections: ReadonlyMap<string, { readonly title: string; readonly steps: readonly string[] }> = new Map(
  Object.entries({
    'no-leader': {
      title: 'No leader',
      steps: [
        'Start the voters that are unreachable. Writes resume by themselves once a majority runs.',
        'If they are running, open the console of one of them: this node may be the one that is cut off.',
        'Before you stop or restart a survivor, run `raft backup FILE --stale` against it, and copy the backup to another machine.',
        'If their addresses changed, correct `join` or `peers` on each node and restart it.',
        'Only if a majority is lost for good: keep the survivors running, and follow "Disaster recovery" in the manual.',
      ],
    },
    'a-member-is-down-or-lags': {
      title: 'A member is down or lags',
      steps: [
        'Start the member on its data. It catches up by itself.',
        'If its data are lost, choose Replace on its page, then start it with an empty data directory.',
        'If it runs and lags, read the health checks on its page. A full or slow disk is the usual cause.',
        'Do not restart another voter until this one is back.',
      ],
    },
    'one-zone-has-too-many-voters': {
      title: 'One zone has too many voters',
      steps: [
        'The cluster works, but it stops if the named zone is lost. Compare the zones in the table of members.',
        'With `autopilot.max_voters`, start a member in a zone with fewer voters. It gets a vote after about a minute.',
        'With fixed voters, replace a voter of the named zone by a member in another zone.',
        'You need three zones, and three or five voters. With two zones, add a voter at a third site.',
      ],
    },
    'members-differ': {
      title: 'Members differ',
      steps: [
        'Pause any deploy, and stop sending commands to the state machine that is named.',
        'If a member has stopped, start it with the code of the others. It takes their state.',
        'If all still run, choose one state for all: follow "Members that differ" in the guide to state machines.',
      ],
    },
    addresses: {
      title: 'Addresses',
      steps: [
        "The connections on a member's page name the peers that it cannot reach, and why.",
        'Check that each address and port is reachable from there, in both directions.',
        'If a member has moved, run `raft member update ID HOST:PORT` against another member.',
      ],
    },
    'frequent-elections': {
      title: 'Frequent elections',
      steps: [
        'Compare loop delay and sync time in the table of members. A pause of a second causes an election.',
        '`raft check network` shows the round trips between the members.',
        'If the delays cannot be removed, raise `raft.election_timeout_min` and `raft.election_timeout_max`.',
      ],
    },
    'writes-are-slow': {
      title: 'Writes are slow',
      steps: [
        'Run `raft health`, then `raft check network`. They name the member and the cause.',
        'For `storage`, give that member a faster disk. For a slow round trip, repair that link.',
        'If a command or query is named, make it faster or split it. If it does not return, restart that member.',
        'For `host`, the application blocks its own event loop. Find that code with `node --cpu-prof`, and split it or move it to a worker thread.',
        'Otherwise, for `overload`, send fewer calls. For `event-loop` alone, give the process more CPU time.',
        'If no check names a cause, look for large values, an import, a recent election, or a link with little bandwidth.',
      ],
    },
    'snapshots-fail': {
      title: 'Snapshots fail',
      steps: [
        'The check `snapshots` has the error, usually from a full disk or the state machine. Remove its cause.',
        'Run `raft snapshot` against the node. The log grows until a snapshot succeeds.',
      ],
    },
    'a-lock-is-stuck': {
      title: 'A lock is stuck',
      steps: [
        "The page Locks names the holder's process. Stop that process: the lock then ends within its TTL.",
        "If you cannot, choose Release. The holder's work may still be running.",
      ],
    },
    'disk-full': {
      title: 'Disk full',
      steps: [
        "Free space on the disk, or enlarge it. Do not delete files in the node's data directory.",
        'A node below its reserve rejects writes, and accepts them again by itself when there is room.',
      ],
    },
    'slow-disk': {
      title: 'Slow disk',
      steps: [
        'Run `raft check disk` on the node, in a directory on its data disk. A synced write should take at most 10 ms.',
        'Move other load off the disk, or the node to a faster one.',
      ],
    },
    'the-map-is-full': {
      title: 'The map is full',
      steps: [
        'Make a backup, then delete keys. Reads and deletes go on, and writes resume as soon as there is room.',
        'Or give every member more heap, and restart one at a time. The default quota is a quarter of the smallest heap.',
        '`raft kv limits` shows the size and the quota, and changes a quota that was set for the cluster.',
      ],
    },
    'a-certificate-expires': {
      title: 'A certificate expires',
      steps: [
        "The check `certificates` on the member's page names the certificate or its authority.",
        'Renew it, as with `raft certs renew`. The node loads the new files without a restart.',
        "If the files are new already, the node's log says why it has rejected them.",
      ],
    },
    'a-change-is-rejected': {
      title: 'A change is rejected',
      steps: [
        "The node's log has the reason. A token that the edit removes is still valid.",
        'Correct the edit, and run `raft config reload` on that node.',
      ],
    },
    'writes-are-not-synced': {
      title: 'Writes are not synced',
      steps: ['Set `storage.sync_writes: true`, and restart one node at a time.'],
    },
  }),
);
