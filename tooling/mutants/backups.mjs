const underLoad = { only: ['backups', 'bursts', 'snapshot-calls', 'delays'], safetyMs: 60_000 };

/** @type {import('./mutant.mjs').Mutant[]} */
export const backups = [
  {
    name: 'a backup takes any snapshot that is there',
    file: 'node/snapshots/snapshots.ts',
    find: '(this.latest?.metadata.index ?? 0) < index)',
    replace: 'this.latest === null)',
    plan: underLoad,
    fast: true,
  },
  {
    name: 'a backup joins a snapshot that began before it',
    file: 'node/snapshots/snapshots.ts',
    find: 'while ((this.latest?.metadata.index ?? 0) < index)',
    replace: 'if ((this.latest?.metadata.index ?? 0) < index)',
    test: 'offline/backup.test.ts',
  },
  {
    name: 'a backup does not hold its snapshot',
    file: 'node/snapshots/snapshots.ts',
    find: 'const snapshot = this.latest!;\n    this.readers.add(snapshot);',
    replace: 'const snapshot = { ...this.latest! };\n    this.readers.add(snapshot);',
    test: 'offline/backup.test.ts',
  },
  {
    name: 'a backup never releases its snapshot',
    file: 'node/snapshots/snapshots.ts',
    find: 'const snapshot = this.latest!;',
    replace: 'const snapshot = this.latest!;\n    this.readers.add(snapshot);',
    plan: underLoad,
  },
  {
    name: 'a backup holds only what its node has applied',
    file: 'node/raft-node.ts',
    find: "consistency === 'local' ? applied.current",
    replace: 'consistency !== undefined ? applied.current',
    plan: { ...underLoad, only: ['backups', 'partitions', 'slow-applies'] },
  },
  {
    name: 'the frames of a backup are not checked',
    file: 'offline/backup-format.ts',
    find: 'crc32(data) !== checksum',
    replace: 'false',
    test: 'offline/backup.test.ts',
  },
  {
    name: 'a backup is not compared with its header',
    file: 'offline/backup-format.ts',
    find: 'total === snapshot.checksum',
    replace: 'true',
    test: 'offline/backup.test.ts',
  },
  {
    name: 'a backup may begin with any bytes',
    file: 'offline/backup-format.ts',
    find: '.equals(magics.backup)',
    replace: '.length',
    test: 'offline/backup.test.ts',
  },
];
