import { memoryStorage } from '@raft/core';
import { describe, expect, it, vi } from 'vitest';
import { commitTo } from '../../src/consensus/rules/commit.js';
import { onLeaderMessage } from '../../src/consensus/rules/leader-contact.js';
import { advanceMembership } from '../../src/consensus/rules/membership.js';
import { becomeLeader } from '../../src/consensus/rules/roles.js';
import { DurableLog } from '../../src/disk/durable-log.js';
import { TestCluster, until } from '../node/support/cluster.js';
import { commandsAt, Solo, snapshotAt } from './harness/index.js';

const broken = (rule) =>
  expect.objectContaining({ code: 'RAFT_INTERNAL', message: expect.stringContaining(`"${rule}" is broken by`) });

const follower = () => new Solo({ log: [1, 1, 2], vote: 'b' }).replica;

function candidate() {
  const solo = new Solo({ log: [1, 1, 2], options: { preVote: false } });
  solo.timeOut();
  solo.syncAll();
  return solo.replica;
}

function leader() {
  const replica = candidate();
  becomeLeader(replica);
  replica.drain();
  return replica;
}

const forced = (object, name, value) => Object.defineProperty(object, name, { value });
/** Damages the state, as a bug in an input would. */
const drainAfter = (damage) => (replica) => [damage(replica), replica.drain()];
const progressOfB = (replica) => replica.leadership.progress.get('b');

it.each([
  ['the term never falls', follower, (replica) => replica.setHardState(1, null)],
  ['a vote never changes within a term', follower, (replica) => replica.setHardState(2, 'c')],
  ['commit ≤ last index', follower, (replica) => commitTo(replica, 4)],
  ['a new leader was a candidate that voted for itself', follower, becomeLeader],
  [
    'a new leader is admitted, and its log is complete',
    candidate,
    (one) => becomeLeader(forced(one, 'admitted', false)),
  ],
  ['a term has one leader', follower, (replica) => ['b', 'c'].map((id) => onLeaderMessage(replica, id))],
  [
    'a snapshot ends at a committed entry of the log',
    follower,
    (replica) => replica.snapshotTaken(snapshotAt(2, 1), 0),
  ],
  ['log start ≤ snapshot index', follower, drainAfter(({ log }) => forced(log, 'start', { index: 1, term: 1 }))],
  ['durable index ≤ last index', follower, drainAfter(({ writes }) => forced(writes, 'durableIndex', 4))],
  ["a leader's log ends in its term", leader, drainAfter((replica) => replica.term++)],
  ['match < next', leader, drainAfter((replica) => Object.assign(progressOfB(replica), { match: 4, next: 4 }))],
  ['next ≤ last index + 1', leader, drainAfter((replica) => Object.assign(progressOfB(replica), { next: 9 }))],
])('a replica checks that %s', (rule, make, breakIt) => {
  const replica = make();
  expect(() => breakIt(replica)).toThrow(broken(rule));
});

it('a leader checks that a change follows the commit of its first entry', () => {
  const replica = leader();
  const joint = { ...replica.configuration, oldVoters: replica.configuration.voters };
  // The caller's own check sees a commit index that the invariant then does not.
  const commits = [replica.log.lastIndex];
  Object.defineProperties(replica, { configuration: { value: joint }, commit: { get: () => commits.pop() ?? 1 } });
  const rule = "a change follows the commit of the last one, and of the leader's first entry";
  expect(() => advanceMembership(replica, replica.leadership)).toThrow(broken(rule));
});

describe('the log on disk', () => {
  const end = { index: 4, term: 1 };
  const nothing = { id: 1, hardState: null, install: null, truncateFrom: null, blocks: [], compactTo: null, end };

  it.each([
    ["a write's blocks have no gap", { blocks: [commandsAt(1, 1, 1), commandsAt(3, 1, 2)] }],
    ["a write's blocks reach the end of the log", { blocks: [commandsAt(1, 1, 3)] }],
    ['compaction ends within the log', { compactTo: { index: 5, term: 1 } }],
  ])('checks that %s, and writes nothing otherwise', async (rule, write) => {
    const storage = memoryStorage();
    const batch = vi.spyOn(storage, 'batch');
    await expect(new DurableLog(storage, true).write({ ...nothing, ...write }, null)).rejects.toThrow(broken(rule));
    expect(batch).not.toHaveBeenCalled();
  });
});

it('a broken invariant stops the node before its write, and a restart has the stored state', async () => {
  await using cluster = await TestCluster.start(['a']);
  const node = cluster.node('a');
  await node.apply({ add: 1 });
  forced(node.lifecycle.runtime.replica.writes, 'durableIndex', 99);
  const failed = node.apply({ add: 2 }).catch((error) => error);
  await until(() => node.state === 'failed');
  expect([node.failure.code, (await failed).code]).toEqual(['RAFT_INTERNAL', 'RAFT_INTERNAL']);
  await node.stop();
  expect((await (await cluster.start('a')).read('total')).value).toBe(1);
});
