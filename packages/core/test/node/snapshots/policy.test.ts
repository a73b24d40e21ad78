import { describe, expect, it } from 'vitest';
import type { Replica } from '../../../src/consensus/replica.js';
import { RaftLog } from '../../../src/log/raft-log.js';
import { compactionTarget, wantsSnapshot } from '../../../src/node/snapshots/policy.js';
import { blockOf, command, snapshotAt } from '../../consensus/harness/index.js';

const tuning = { snapshotThreshold: 10, snapshotMinBytes: 0, trailingLogs: 2, trailingBytes: 1e9 };
const liveAfter = 50;

/** A leader with 20 entries of 70 KB, and followers that need what `followers` says. */
function leaderWith(...followers: readonly object[]): Replica {
  const log = new RaftLog();
  for (let index = 1; index <= 20; index++) log.append(blockOf(index, 1, command('x'.repeat(70_000))));
  return { log, leadership: { progress: new Map(followers.entries()) } } as unknown as Replica;
}

describe('after a snapshot, the log', () => {
  it('keeps its trailing entries, and those that a live follower still needs', () => {
    const live = { state: 'replicate', match: 5, lastContact: 60 };
    const silent = { state: 'replicate', match: 1, lastContact: 40 };
    expect(compactionTarget(leaderWith(), 15, tuning, liveAfter)).toBe(13);
    expect(compactionTarget(leaderWith(live, silent), 15, tuning, liveAfter)).toBe(5);
  });

  it('keeps the entries after the snapshot that a follower is receiving', () => {
    const receiving = { state: 'snapshot', match: 0, snapshotIndex: 8, lastContact: 60 };
    expect(compactionTarget(leaderWith(receiving), 15, tuning, liveAfter)).toBe(8);
  });

  it('keeps at most trailingBytes for a follower, and always the entries after the snapshot', () => {
    const slow = { state: 'replicate', match: 1, lastContact: 60 };
    expect(compactionTarget(leaderWith(slow), 15, { ...tuning, trailingBytes: 720_000 }, liveAfter)).toBe(10);
    expect(compactionTarget(leaderWith(slow), 15, { ...tuning, trailingBytes: 0 }, liveAfter)).toBe(15);
  });
});

it("a snapshot is due only once the log has grown by snapshotThreshold entries, snapshotMinBytes and the last snapshot's size", () => {
  const replica = leaderWith();
  expect(wantsSnapshot(replica, 9, tuning)).toBe(false);
  expect(wantsSnapshot(replica, 10, tuning)).toBe(true);
  expect(wantsSnapshot(replica, 10, { ...tuning, snapshotThreshold: 0 })).toBe(false);
  expect(wantsSnapshot(replica, 10, { ...tuning, snapshotMinBytes: 2e6 })).toBe(false);
  replica.log.snapshotTaken(snapshotAt(5, 1, { size: 2e6 }));
  expect(wantsSnapshot(replica, 20, tuning)).toBe(false);
  replica.log.snapshotTaken(snapshotAt(5, 1, { size: 1e6 }));
  expect(wantsSnapshot(replica, 20, tuning)).toBe(true);
});

describe('writes that come one at a time', () => {
  const defaults = { ...tuning, snapshotThreshold: 10_000, snapshotMinBytes: 64 * 2 ** 20 };

  function logOf(blocks, entriesEach = 1) {
    const log = new RaftLog();
    const commands = Array.from({ length: entriesEach }, () => command('x'.repeat(100)));
    for (let block = 0; block < blocks; block++) log.append(blockOf(log.lastIndex + 1, 1, ...commands));
    return { log };
  }

  it('trigger a snapshot after 10,000 entries by default, whereas 12,000 entries written in batches of 100 do not', () => {
    expect(wantsSnapshot(logOf(12_000), 9_999, defaults)).toBe(false);
    expect(wantsSnapshot(logOf(12_000), 10_000, defaults)).toBe(true);
    expect(wantsSnapshot(logOf(120, 100), 12_000, defaults)).toBe(false);
  });

  it('cause fewer snapshots of a large state, or with a high snapshotMinBytes', () => {
    const replica = logOf(40_000);
    expect(wantsSnapshot(replica, 40_000, { ...defaults, snapshotMinBytes: 2 ** 30 })).toBe(false);
    replica.log.snapshotTaken(snapshotAt(5_000, 1, { size: 2 ** 28 }));
    replica.log.compactTo(2_000);
    expect(wantsSnapshot(replica, 36_000, defaults)).toBe(false);
    expect(wantsSnapshot(replica, 39_000, defaults)).toBe(true);
  });
});

it.each([
  { size: 0, snapshotMinBytes: 2 ** 20, ms: 2_000 },
  { size: 0, snapshotMinBytes: 2 ** 28, ms: 8_192 },
  { size: 2 ** 28, snapshotMinBytes: 2 ** 26, ms: 24_576 },
])('a few slow commands cause a snapshot once they took $ms ms', ({ size, snapshotMinBytes, ms }) => {
  const log = new RaftLog();
  log.append(blockOf(1, 1, command('a'), command('b')));
  if (size > 0) log.snapshotTaken(snapshotAt(1, 1, { size }));
  expect(wantsSnapshot({ log }, 2, { ...tuning, snapshotMinBytes }, ms - 1)).toBe(false);
  expect(wantsSnapshot({ log }, 2, { ...tuning, snapshotMinBytes }, ms)).toBe(true);
});
