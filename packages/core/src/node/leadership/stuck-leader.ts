import type { MemberReport } from '@raft/base';
import type { ContextWith } from '../shared/shared-parts.js';
import { hangsMs, type PendingCall, stuckMs } from '../telemetry/machine-calls.js';

export interface StuckLeaderParts extends ContextWith<'applied' | 'peerRpc' | 'machineCalls'> {
  isPeerDiskLow(id: string): boolean;
  resign(target: string): Promise<unknown>;
}

/** The time in which the leader of `term` waits for one call. */
interface Wait {
  readonly pending: PendingCall;
  readonly term: number;
  readonly since: number;
  askAt: number;
  /** How long the leader had waited when it first asked a voter that was past the entry. */
  passedAfterMs: number;
  /** Of the voters that responded in the last round, the one that is furthest ahead. */
  best: { readonly id: string; readonly applied: number } | null;
}

/**
 * Remote clients stay with the leader, so one whose state machine hangs transfers leadership to a voter that is ahead.
 * It first waits twice as long as that voter needed, so that a command that is slow on all members moves nothing. It
 * also waits twice as long as its own recent calls of that kind, so that one that is slow on every leader does not pass
 * the leadership around.
 */
export class StuckLeader {
  #wait: Wait | null = null;

  constructor(private readonly parts: StuckLeaderParts) {}

  poll(now: number): void {
    const { replica, applied, machineCalls } = this.parts;
    // The next leader would repeat a migration's trial or a query, and a query ends at the deadline of its read anyway.
    const pending = machineCalls.oldest((kind) => kind !== 'stream' && kind !== 'tryVersionChange' && kind !== 'query');
    if (pending === null || replica.leadership === null || applied.current >= replica.commit) {
      this.#wait = null;
      return;
    }
    const { term } = replica;
    if (this.#wait?.pending !== pending || this.#wait.term !== term) {
      this.#wait = { pending, term, since: now, askAt: now + stuckMs, passedAfterMs: Infinity, best: null };
    }
    const wait = this.#wait;
    if (now < wait.askAt) return;
    wait.askAt += stuckMs * Math.ceil((now + 1 - wait.askAt) / stuckMs);
    const waitedMs = wait.askAt - stuckMs - wait.since;
    if (wait.best !== null && waitedMs >= this.#patienceMs(wait, now)) this.#resign(wait.best.id, pending, now);
    this.#askVoters(wait, waitedMs);
  }

  #patienceMs({ pending: { kind }, passedAfterMs }: Wait, now: number): number {
    // A snapshot holds up only the member that runs it, so the other voters are always ahead.
    const leastMs = kind === 'command' || kind === 'entry' ? 0 : hangsMs;
    return Math.max(leastMs, 2 * passedAfterMs, 2 * this.parts.machineCalls.longestMs(kind, now));
  }

  #resign(target: string, { call, startedAt }: PendingCall, now: number): void {
    const fields = { ...call, ms: Math.round(now - startedAt), target };
    this.parts.logger.error(fields, 'transferring leadership, because a call of the state machine has not returned');
    // A transfer that fails is repeated after the next round.
    this.parts.resign(target).catch(() => {});
  }

  #askVoters(wait: Wait, waitedMs: number): void {
    const { replica, applied, peerRpc, isPeerDiskLow } = this.parts;
    wait.best = null;
    // A leader with a low disk would transfer leadership again.
    for (const id of replica.others().filter((peer) => replica.isVoter(peer) && !isPeerDiskLow(peer))) {
      peerRpc.ask(id, 'report', {}, (report: MemberReport | null) => {
        if (report?.stats.state !== 'running') return;
        const { lastApplied } = report.stats;
        if (lastApplied <= (wait.best?.applied ?? applied.current)) return;
        wait.best = { id, applied: lastApplied };
        wait.passedAfterMs = Math.min(wait.passedAfterMs, waitedMs);
      });
    }
  }
}
