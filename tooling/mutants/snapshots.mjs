/** Followers that fall behind get a snapshot, in many chunks. */
const tuning = { snapshotThreshold: 20, trailingLogs: 0, trailingBytes: 0, snapshotChunkBytes: 700 };

/** @type {import('./mutant.mjs').Mutant[]} */
export const snapshots = [
  {
    name: 'a state machine that is behind its checkpoint starts',
    file: 'node/runtime/load.ts',
    find: 'await requireCheckpointedState(storage, kept);',
    replace: '',
    only: ['checkpoints', 'crashes', 'snapshot-calls'],
  },
  {
    name: 'a checkpoint whose sync has failed is tried again',
    file: 'node/apply/applier.ts',
    find: "this.fail(error);\n      throw new RaftError('RAFT_STOPPED',",
    replace: "throw new RaftError('RAFT_SNAPSHOT_FAILED',",
    only: ['checkpoints', 'crashes', 'snapshot-calls'],
  },
  {
    name: 'the log is compacted before the state of a checkpoint is durable',
    file: 'node/apply/capturer.ts',
    find: "(await machineCalls.track('persistThrough', stateMachine.persistThrough!(index)))?.bytes;",
    replace: '0;\n      Promise.resolve(stateMachine.persistThrough!(index)).catch(() => {});',
    only: ['checkpoints', 'crashes', 'snapshot-calls'],
  },
  {
    name: 'a snapshot is acknowledged before it is durable',
    file: 'consensus/rules/install-snapshot.ts',
    find: 'if (installed) replica.writes.afterAll(to, message, snapshotIndex);',
    replace: 'if (installed) replica.send(to, message);',
    only: ['crashes', 'partitions'],
  },
  {
    name: 'a snapshot is taken for known by its index only',
    file: 'consensus/rules/install-snapshot.ts',
    find: 'if (!replica.log.matches(index, term)) return false;',
    replace: 'if (index > replica.log.lastIndex || term < 0) return false;',
    only: ['strandings'],
  },
  {
    name: 'an installed snapshot does not reach the state machine',
    file: 'node/apply/restorer.ts',
    find: 'await runner.restore(state.machine, snapshot.metadata, machineCalls);',
    replace: 'void machineCalls;',
    only: ['crashes', 'partitions'],
  },
  {
    name: 'a snapshot says that it is older than it is',
    file: 'node/apply/applier.ts',
    find: 'const index = applied.current;',
    replace: 'const index = Math.max(log.start.index, applied.current - 1);',
    only: ['crashes', 'snapshot-calls'],
  },
  {
    name: 'a chunk in the queue removes the snapshot that is complete',
    file: 'node/snapshots/receiver.ts',
    find: 'if (this.stopped || snapshot.index <= this.completed) return;',
    replace: 'if (this.stopped) return;',
    only: ['duplicates', 'slow-disks', 'partitions', 'crashes'],
    plan: { tuning },
  },
  {
    name: 'the previous snapshot is removed before the new one can be sent',
    fast: true,
    file: 'node/snapshots/snapshotter.ts',
    find: 'await store.publish(snapshot, options.syncWrites);',
    replace:
      'if (previous !== null && !isInUse(previous)) await store.remove(previous.key, previous.metadata.size);\n    await store.publish(snapshot, options.syncWrites);',
    only: ['snapshot-calls', 'boundary-crashes', 'crashes'],
    plan: { tuning },
  },
  {
    name: 'the checksum of a received snapshot is not looked at, nor its order',
    fast: true,
    file: 'node/snapshots/receiver.ts',
    find: 'if (offset === staging.offset && (data.length > 0 || snapshot.size === 0)) {',
    replace: 'if (data.length > 0 || snapshot.size === 0) {',
    also: [
      {
        file: 'node/snapshots/receiver.ts',
        find: 'if (staging.offset === snapshot.size && staging.crc === snapshot.checksum) {',
        replace: 'if (staging.offset >= snapshot.size) {',
      },
    ],
    only: ['duplicates', 'drops', 'partitions', 'crashes'],
    plan: { tuning },
  },
  {
    name: 'a snapshot has the term of the last entry in the log',
    file: 'node/apply/applier.ts',
    find: 'term: log.termAt(index)!,',
    replace: 'term: log.lastTerm,',
  },
  {
    name: 'an own snapshot that was overtaken replaces the newer one',
    file: 'node/snapshots/snapshotter.ts',
    find: 'if (newest !== null && newest.index > capture.index) {',
    replace: 'if (newest !== null && newest.index === capture.index) {',
  },
  {
    name: 'chunks that were written still count as waiting',
    file: 'node/snapshots/receiver.ts',
    find: '.finally(() => this.waiting--)',
    replace: '.finally(() => {})',
  },
];
