/** @type {import('./mutant.mjs').Mutant[]} */
export const disk = [
  {
    name: 'nothing is synced',
    fast: true,
    file: 'disk/durable-log.ts',
    find: '{ sync: votes || (this.sync && (write.hardState !== null || changesEnd)) }',
    replace: '{ sync: false }',
    only: ['handovers'],
  },
  {
    name: 'entries are not synced, only term and vote are',
    fast: true,
    file: 'disk/durable-log.ts',
    find: '{ sync: votes || (this.sync && (write.hardState !== null || changesEnd)) }',
    replace: '{ sync: this.sync && (write.hardState !== null || write.install !== null) }',
    only: ['handovers'],
  },
  {
    name: 'a late completion counts for the entries that took the place of others',
    file: 'consensus/state/write-queue.ts',
    find: 'if (matches(last)) this.durableLog',
    replace: 'this.durableLog',
    only: ['partitions', 'slow-disks', 'bursts', 'handovers'],
  },
  {
    name: 'a truncation leaves the durable index where it was',
    file: 'consensus/state/write-queue.ts',
    find: 'this.durableLog = Math.min(this.durableLog, index - 1);',
    replace: '',
    only: ['partitions', 'bursts', 'transfers', 'handovers'],
  },
  {
    name: 'a truncation leaves the acknowledgements of what it removed',
    file: 'consensus/state/write-queue.ts',
    find: 'this.held = this.held.filter((message) => message.acknowledges < index);',
    replace: '',
    only: ['companions'],
    plan: { nodes: 5 },
  },
  {
    name: 'a failed write is taken for a durable one',
    fast: true,
    file: 'node/loop/driver.ts',
    find: "this.fail(RaftError.from(error, 'RAFT_STORAGE_FAILED'));",
    replace: 'this.input(() => { this.replica.persisted(write.id, this.time()); this.hooks.written(write, 0); });',
    only: ['disk-errors'],
  },
  {
    name: 'a restart forgets the end of the log',
    fast: true,
    file: 'disk/load.ts',
    find: 'for await (const block of durable.blocks(log.firstIndex)) {',
    replace:
      'for await (const block of durable.blocks(log.firstIndex)) {\n if (block.firstIndex > log.firstIndex + 30) break;',
    also: [
      {
        file: 'disk/load.ts',
        find: 'if (isAfter(promised, end)) log.promised = promised;',
        replace: '',
      },
    ],
    only: ['crashes', 'stops'],
  },
  {
    name: 'a truncation is not written',
    fast: true,
    file: 'disk/durable-log.ts',
    find: 'if (write.truncateFrom !== null) await this.truncate(write.truncateFrom, ops, salvage);',
    replace: '',
    only: ['partitions', 'handovers', 'bursts'],
  },
  {
    name: 'a write vouches for what came after it',
    file: 'consensus/state/write-queue.ts',
    find: 'this.durable = this.submitted;',
    replace: 'this.durable = this.accepted;',
  },
  {
    name: 'a second write begins before the first one is done',
    file: 'consensus/state/write-queue.ts',
    find: 'if (this.inFlight || this.submitted === this.accepted) return null;',
    replace: 'if (this.submitted === this.accepted) return null;',
  },
  {
    name: 'a snapshot leaves the durable index where it was',
    file: 'consensus/state/write-queue.ts',
    find: 'this.durableLog = 0;',
    replace: '',
  },
  {
    name: 'a truncation is written after the entries that follow it',
    file: 'disk/durable-log.ts',
    find: 'if (write.truncateFrom !== null) await this.truncate(write.truncateFrom, ops, salvage);\n    for (const block of write.blocks) ops.push(setBlock(block));',
    replace:
      'for (const block of write.blocks) ops.push(setBlock(block));\n    if (write.truncateFrom !== null) await this.truncate(write.truncateFrom, ops, salvage);',
  },
  {
    name: 'a compaction removes a block of which a part is still wanted',
    file: 'disk/durable-log.ts',
    find: 'end: kept?.key ?? logKey(first) });',
    replace: 'end: logKey(first) });',
  },
];
