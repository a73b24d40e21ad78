import { type AppendRequest, EntryBlock, type Proposal } from '@raft/base';
import { blockHeaderBytes, entrySize } from '@raft/base/internal';
import { takeBlocks } from '../../log/block-cache.js';
import type { Leadership } from '../state/leader-state.js';
import type { Progress } from '../state/progress.js';
import type { RaftState } from '../state/raft-state.js';

/** Each read of the log can wait behind a sync, so one read serves several appends of a follower that catches up. */
const readAheadBytes = 4 * 1024 * 1024;
/** With a small `maxInflightBytes`, a read fills at most this many windows. */
const readAheadWindows = 4;
/** Smaller reads would mostly fetch parts of the same records again. */
const minReadShareBytes = 64 * 1024;

export type ProposeOutcome =
  | { readonly accepted: true; readonly firstIndex: number; readonly term: number }
  | { readonly accepted: false; readonly reason: 'notLeader' | 'overloaded' | 'transferring' };

/** Appends all of the proposals or none. With nothing uncommitted, a batch of any size is accepted. */
export function propose(replica: RaftState, proposals: readonly Proposal[]): ProposeOutcome {
  const { leadership, options } = replica;
  if (leadership === null) return { accepted: false, reason: 'notLeader' };
  if (leadership.isTransferring) return { accepted: false, reason: 'transferring' };
  const { uncommittedBytes } = leadership;
  if (uncommittedBytes > 0 && uncommittedBytes + sizeOf(proposals) > options.maxUncommittedBytes) {
    return { accepted: false, reason: 'overloaded' };
  }
  const firstIndex = replica.log.lastIndex + 1;
  appendOwn(replica, leadership, proposals);
  return { accepted: true, firstIndex, term: replica.term };
}

function sizeOf(proposals: readonly Proposal[]): number {
  let size = 0;
  for (const proposal of proposals) size += entrySize(proposal);
  return size;
}

/** Appends to the leader's own log, in blocks that each fit into one message. */
export function appendOwn(replica: RaftState, leadership: Leadership, proposals: readonly Proposal[]): void {
  const { maxAppendEntries, maxAppendBytes } = replica.options;
  let from = 0;
  while (from < proposals.length) {
    let bytes = blockHeaderBytes + entrySize(proposals[from]!);
    let to = from + 1;
    for (; to < proposals.length && to - from < maxAppendEntries; to++) {
      bytes += entrySize(proposals[to]!);
      if (bytes > maxAppendBytes) break;
    }
    appendBlock(replica, leadership, from === 0 && to === proposals.length ? proposals : proposals.slice(from, to));
    from = to;
  }
}

function appendBlock(replica: RaftState, leadership: Leadership, proposals: readonly Proposal[]): void {
  const { log, term, time } = replica;
  const times = { clusterTime: leadership.clusterTime(time.now), wallTime: time.wall };
  const block = EntryBlock.encode(log.lastIndex + 1, term, times, proposals);
  appendToLog(replica, block);
  leadership.proposed(block.lastIndex, block.byteLength);
  leadership.commitNotice.appended(time.now);
}

/** Appends a block to the in-memory log and queues it for writing. */
export function appendToLog(replica: RaftState, block: EntryBlock): void {
  const { configurationIndex } = replica.log;
  replica.log.append(block);
  replica.writes.append(block);
  if (replica.log.configurationIndex !== configurationIndex) configurationChanged(replica);
}

/** A new configuration takes effect: it now determines quorums and replication targets (thesis 4.1). */
export function configurationChanged(replica: RaftState): void {
  const { log, leadership, time } = replica;
  replica.emit({ type: 'configuration', index: log.configurationIndex });
  leadership?.commitNotice.expedite();
  leadership?.track(replica.otherMembers(), log.lastIndex + 1, time.now, log.configurationIndex);
}

/**
 * Sends each follower the entries it lacks, as far as its window allows. Identical appends share one object, encoded
 * once.
 *
 * Learners get no entries or snapshot until an entry of this term is committed. A learner cannot campaign, but a candidate
 * with an uncommitted promotion may need its vote. If the learner alone had the newest log, nobody could win.
 */
export function replicate(replica: RaftState, leadership: Leadership): void {
  const { shared } = leadership;
  leadership.commitNotice.deadline = Number.POSITIVE_INFINITY;
  const hasCommitted = replica.commit >= leadership.firstIndex;
  for (const [peer, progress] of leadership.progress) {
    if (!hasCommitted && !replica.isVoter(peer)) continue;
    while (sendNext(replica, leadership, peer, progress)) {
      // Repeats until the follower was sent all entries, or its window is full.
    }
  }
  if (shared.size > 0) shared.clear();
}

/** Sends one append. False when nothing more can be sent now. */
function sendNext(replica: RaftState, leadership: Leadership, peer: string, progress: Progress): boolean {
  const { log } = replica;
  const { shared } = leadership;
  if (progress.state === 'snapshot' || progress.readingFrom > 0 || progress.probing) return false;
  if (progress.next - 1 < log.start.index) return needSnapshot(replica, peer, progress);
  if (prefersSnapshot(replica, progress)) return needSnapshot(replica, peer, progress);
  if (progress.asks) return sendAppend(replica, peer, progress, appendRequest(replica, leadership, progress.next, []));
  if (progress.next > log.lastIndex) return sendCommit(replica, leadership, peer, progress);
  const ready = shared.get(progress.next);
  if (ready !== undefined) return sendAppend(replica, peer, progress, ready);
  const blocks = blocksFor(replica, peer, progress);
  if (blocks === undefined) return false;
  const message = appendRequest(replica, leadership, progress.next, blocks);
  shared.set(progress.next, message);
  return sendAppend(replica, peer, progress, message);
}

/**
 * With no entries to send, sends an empty append to a follower that is being probed or lacks the latest commit index. A
 * commit index that has just advanced waits one event-loop iteration, or longer under steady writes, because the
 * next entries usually carry it.
 */
function sendCommit(replica: RaftState, leadership: Leadership, peer: string, progress: Progress): boolean {
  if (progress.state === 'replicate') {
    if (progress.commitSent >= replica.commit) return false;
    if (leadership.commitNotice.defers(replica.time.now)) return false;
    // Wait one iteration for entries that could carry the new commit index. A leader that is no longer a voter does not
    // wait, because it is about to step down.
    if (leadership.commitHasMoved && replica.isVoter(replica.id)) {
      replica.outbox.again = true;
      return false;
    }
  }
  const { shared } = leadership;
  const isCommitOnly = progress.state === 'replicate';
  const ready = shared.get(progress.next);
  const message =
    ready?.isCommitOnly === isCommitOnly ? ready : appendRequest(replica, leadership, progress.next, [], isCommitOnly);
  shared.set(progress.next, message);
  sendAppend(replica, peer, progress, message);
  return false;
}

/** The blocks for the next append; undefined while they are read from disk. */
function blocksFor(replica: RaftState, peer: string, progress: Progress): readonly EntryBlock[] | undefined {
  const { next, fetched } = progress;
  const { maxAppendEntries: maxEntries, maxAppendBytes: maxBytes } = replica.options;
  if (fetched.length > 0 && fetched[0]!.firstIndex <= next) {
    const at = fetched.findIndex(({ lastIndex }) => lastIndex >= next);
    if (at >= 0) return takeBlocks(fetched, at, next, maxEntries, maxBytes);
  }
  const blocks = replica.log.cache.from(next, maxEntries, maxBytes);
  if (blocks !== undefined) return blocks;
  progress.readingFrom = next;
  const share = readShare(replica);
  // A probe may be rejected, and what was read ahead of it would then be read again.
  const limits =
    progress.state === 'probe'
      ? { maxEntries, maxBytes: Math.min(maxBytes, share) }
      : { maxEntries: Number.POSITIVE_INFINITY, maxBytes: share };
  replica.outbox.logReads.push({ peer, from: next, ...limits });
  return undefined;
}

/** The most bytes to read for one follower. All that catch up share one amount, because writes wait behind their reads. */
function readShare({ leadership, log, options, time }: RaftState): number {
  const readers = [...leadership!.progress.values()].filter(({ state, next, lastContact }) => {
    const isActive = state !== 'snapshot' && time.now - lastContact < options.electionTimeoutMinMs;
    return isActive && next <= log.lastIndex && log.cache.holding(next) === undefined;
  });
  const bytes = Math.max(options.maxAppendBytes, Math.min(readAheadBytes, readAheadWindows * options.maxInflightBytes));
  return Math.max(Math.min(options.maxAppendBytes, minReadShareBytes), Math.ceil(bytes / Math.max(1, readers.length)));
}

function appendRequest(
  replica: RaftState,
  leadership: Leadership,
  next: number,
  blocks: readonly EntryBlock[],
  isCommitOnly = false,
): AppendRequest {
  const prevIndex = next - 1;
  const prevTerm = replica.log.termAt(prevIndex)!;
  const { term, commit } = replica;
  return { type: 'appendRequest', term, prevIndex, prevTerm, commit, round: leadership.round, blocks, isCommitOnly };
}

/** Returns false if the window is full, or the append is a probe that needs a response first. */
function sendAppend(replica: RaftState, peer: string, progress: Progress, message: AppendRequest): boolean {
  let bytes = 0;
  for (const block of message.blocks) bytes += block.byteLength;
  const { now } = replica.time;
  if (progress.state === 'replicate' && bytes > 0) {
    if (!progress.window.admits(bytes)) return false;
    if (progress.window.count === 0) progress.progressAt = now;
    progress.window.add(message.blocks.at(-1)!.lastIndex, bytes);
    progress.next = message.blocks.at(-1)!.lastIndex + 1;
    progress.releaseFetched();
  }
  progress.commitSent = message.commit;
  progress.sentAt = now;
  replica.send(peer, message);
  progress.probing = progress.state === 'probe';
  progress.asks = false;
  return !progress.probing;
}

/**
 * Whether an empty follower gets a snapshot in place of the log, whose old commands it would apply with the current code.
 * An empty follower may have entry 1, which is the first configuration.
 */
function prefersSnapshot({ options, log }: RaftState, { next, takesWholeLog }: Progress): boolean {
  return next <= 2 && options.sendsSnapshotToEmpty === true && !takesWholeLog && next <= (log.snapshot?.index ?? 0);
}

/** The follower gets a snapshot first, usually because it needs compacted entries. */
function needSnapshot(replica: RaftState, peer: string, progress: Progress): false {
  const { log, time, options } = replica;
  const { snapshot } = log;
  // An unresponsive follower gets no snapshot until it responds to a heartbeat.
  if (snapshot === null || time.now - progress.lastContact > options.electionTimeoutMaxMs) return false;
  progress.becomeSnapshot(snapshot.index);
  replica.outbox.snapshotsWanted.push(peer);
  return false;
}
