import { type AppendRequest, type EntryBlock, RaftError } from '@raft/base';
import { commitTo } from '../rules/commit.js';
import { assertLeaderCompleteness } from '../rules/leader-completeness.js';
import { onLeaderMessage } from '../rules/leader-contact.js';
import { appendToLog, configurationChanged } from '../rules/replication.js';
import type { RaftState } from '../state/raft-state.js';

/** Appends the entries if the logs match at `prevIndex`, and acknowledges them once they are durable (§5.3). */
export function handleAppendRequest(replica: RaftState, from: string, message: AppendRequest): void {
  onLeaderMessage(replica, from);
  const { log } = replica;
  const { prevIndex, prevTerm, blocks, term, round } = message;
  replica.leaderCommit = message.commit;
  assertLeaderCompleteness(replica, prevIndex, prevTerm);
  // Every leader has all committed entries, so the logs match up to the commit index.
  if (prevIndex > replica.commit && !log.matches(prevIndex, prevTerm)) {
    const hint = log.lastAtMost(prevIndex, prevTerm);
    replica.writes.afterHardState(from, {
      type: 'appendResponse',
      term,
      round,
      accepted: false,
      index: prevIndex,
      hintIndex: hint.index,
      hintTerm: hint.term,
    });
    return;
  }
  for (const block of blocks) appendNew(replica, block);
  const newest = blocks.at(-1);
  if (newest?.term === term) replica.clusterClock.observe(term, newest.clusterTime, replica.time.now);
  const last = blocks.at(-1)?.lastIndex ?? prevIndex;
  commitTo(replica, Math.min(message.commit, last));
  if (message.isCommitOnly === true) return;
  const index = Math.max(last, replica.commit);
  const response = { type: 'appendResponse', term, round, accepted: true, index, hintIndex: 0, hintTerm: 0 } as const;
  replica.writes.afterAll(from, response, index);
}

/** Appends the part of the block that the log lacks. Only conflicting entries are truncated. */
function appendNew(replica: RaftState, block: EntryBlock): void {
  const { log } = replica;
  if (block.firstIndex <= replica.commit) {
    assertLeaderCompleteness(replica, Math.min(block.lastIndex, replica.commit), block.term);
  }
  if (block.lastIndex <= replica.commit) return;
  const wanted = block.slice(Math.max(block.firstIndex, replica.commit + 1), block.lastIndex);
  const from = log.firstDifference(wanted);
  if (from > wanted.lastIndex) return;
  if (from <= log.lastIndex) truncate(replica, from);
  appendToLog(replica, wanted.slice(from, wanted.lastIndex));
}

function truncate(replica: RaftState, from: number): void {
  const { log } = replica;
  if (from <= replica.commit) throw RaftError.internal(`entry ${from} is committed and would be overwritten`);
  replica.emit({ type: 'truncated', from, to: log.lastIndex });
  replica.writes.truncate(from);
  if (log.truncateFrom(from)) configurationChanged(replica);
}
