import type { ServedNode } from '@raft/base';
import type { MemberReport, RaftEvent } from '@raft/core';
import type { Sample } from './types.js';

export const sampleEveryMs = 5_000;
export const maxSamples = (15 * 60_000) / sampleEveryMs;
export const maxEvents = 200;

const recordedTypes = [
  'node.started',
  'node.failed',
  'node.recovered',
  'leader.elected',
  'leader.lost',
  'leader.stepdown',
  'role.changed',
  'cluster.quorum.lost',
  'cluster.quorum.achieved',
  'cluster.membership.changed',
  'snapshot.completed',
  'snapshot.failed',
  'snapshot.restored',
  'storage.stalled',
  'storage.failed',
  'loop.stalled',
  'config.reloaded',
  'health.degraded',
  'health.unhealthy',
  'health.healthy',
] as const;

/** After these, a follower may have missed entries. */
const interruptions: readonly string[] = [
  'node.started',
  'leader.lost',
  'leader.elected',
  'snapshot.restored',
  'loop.stalled',
];

/** `silenceMs`, on `leader.lost`: how long the leader had been silent by then. */
export type RecordedEvent = RaftEvent & { silenceMs?: number };

/** What one member has recorded. */
export interface Recording {
  readonly samples: readonly Sample[];
  readonly events: readonly RecordedEvent[];
}

/** Keeps this node's recent activity, so that a console opened after an incident can show it. Sends nothing. */
export class Recorder {
  readonly #samples: Sample[] = [];
  readonly #events: RecordedEvent[] = [];
  #previous: MemberReport | null = null;
  /** Changes up to this index happened before the start, and are only committed again. */
  #replayedTo = 0;
  /** Whether this node has caught up with its leader since the last interruption. Until then, what it commits may be long past. */
  #isCurrent = false;
  #timer: NodeJS.Timeout | undefined;
  readonly #node: ServedNode;

  constructor(node: ServedNode) {
    this.#node = node;
    for (const type of recordedTypes) node.on(type, this.#record);
    this.#tick();
  }

  /** What was recorded at or after a wall-clock time. */
  since(time: number): Recording {
    return {
      samples: this.#samples.filter(({ at }) => at >= time),
      events: this.#events.filter(({ timestamp }) => timestamp >= time),
    };
  }

  close(): void {
    clearTimeout(this.#timer);
    for (const type of recordedTypes) this.#node.off(type, this.#record);
  }

  readonly #record = (event: RaftEvent): void => {
    // Of the changes of role, only the start of a campaign says something that no other event does.
    if (event.type === 'role.changed' && event.data.to !== 'candidate') return;
    if (event.type === 'node.started') this.#replayedTo = this.#node.stats().lastLogIndex;
    if (interruptions.includes(event.type)) this.#isCurrent = false;
    if (event.type === 'cluster.membership.changed' && !this.#isNews(event.data)) return;
    const recorded: RecordedEvent = { ...event };
    if (this.#events.push(recorded) > maxEvents) this.#events.shift();
    if (event.type === 'node.started') this.#withReport((report) => this.#sample(report));
    if (event.type === 'leader.lost') {
      this.#withReport(({ leaderSilenceMs }) => {
        recorded.silenceMs = leaderSilenceMs;
      });
    }
  };

  /** The leader records every change as it happens, so a follower can leave out those whose time it does not know. */
  #isNews({ index, before }: { readonly index: number; readonly before: readonly string[] }): boolean {
    return index > this.#replayedTo && (this.#node.isLeader || (this.#isCurrent && before.length > 0));
  }

  /** On multiples of the interval, so that the samples of all members line up. */
  #tick(): void {
    if (this.#node.state === 'stopped' || this.#node.state === 'failed') return;
    if (this.#node.state === 'running') {
      const { leaderId, leaderCommitIndex } = this.#node.stats();
      this.#isCurrent = leaderId !== null && leaderCommitIndex === undefined;
    }
    this.#withReport((report) => this.#sample(report));
    this.#timer = setTimeout(() => this.#tick(), sampleEveryMs - (Date.now() % sampleEveryMs)).unref();
  }

  #withReport(use: (report: MemberReport) => void): void {
    if (this.#node.state === 'running') this.#node.memberReport(this.#node.nodeId).then(use, () => {});
  }

  #sample(report: MemberReport): void {
    const previous = this.#previous;
    const { at, stats, reads, cluster } = report;
    const seconds = (at - (previous?.at ?? at)) / 1_000;
    if (previous !== null && seconds >= 0 && seconds < 1) return;
    this.#previous = report;
    if (previous === null || seconds < 0) return;
    const lags = cluster.nodes.flatMap(({ lag }) => lag ?? []);
    const writes = (writesOf(stats) - writesOf(previous.stats)) / seconds;
    const latency = (ms: number): number | null => (writes > 0 && ms > 0 ? ms : null);
    const sample = {
      at,
      writes,
      reads: (reads - previous.reads) / seconds,
      p50Ms: latency(stats.applyLatencyP50Ms),
      p99Ms: latency(stats.applyLatencyP99Ms),
      lag: lags.length === 0 ? null : Math.max(...lags),
    };
    if (this.#samples.push(sample) > maxSamples) this.#samples.shift();
  }
}

function writesOf({ appliedOps, replayedOps = 0 }: MemberReport['stats']): number {
  return appliedOps - replayedOps;
}
