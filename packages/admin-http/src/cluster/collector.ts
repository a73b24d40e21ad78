import type { ServedNode } from '@raft/base';
import { EntryType, type LogEntry, type MemberReport, RaftError } from '@raft/base';
import { maxEvents, maxSamples, Recorder, type Recording } from './recorder.js';
import { mergedSamples } from './samples.js';
import { timelineOf } from './timeline.js';
import type { ClusterHistory, ClusterView, EntrySummary, MemberLog } from './types.js';
import { type Answer, viewOf } from './view.js';
import type { Reword } from './words.js';

const sections = { recording: 'admin-http/recording', log: 'admin-http/log' } as const;
const logTailEntries = 20;
const typeNames = new Map(Object.entries(EntryType).map(([name, value]) => [value, name]));

export function summaryOfEntry(entry: LogEntry, node: Pick<ServedNode, 'machineInsight'>): EntrySummary {
  const { index, term, type, data, wallTime } = entry;
  const name = node.machineInsight?.nameOfEntry(entry);
  const ofMachine = name && { machine: name.machine, commandType: name.type };
  return { index, term, type: typeNames.get(type), bytes: data.length, wallTime, ...ofMachine };
}

function withSizes(view: ClusterView, node: Pick<ServedNode, 'machineInsight'>): ClusterView {
  if (view.machines === undefined) return view;
  const sizes = node.machineInsight?.sizes() ?? {};
  const machines = view.machines.map((one) =>
    sizes[one.name] === undefined ? one : { ...one, bytes: sizes[one.name]! },
  );
  return { ...view, machines };
}

/** Callers that arrive while `work` runs share its result, so that many consoles cost the members no more than one. */
function shared<T>(work: () => Promise<T>): () => Promise<T> {
  let running: Promise<T> | null = null;
  return () => {
    running ??= work().finally(() => {
      running = null;
    });
    return running;
  };
}

/** A node can have several admin APIs. The first answers the other members, because it has the longest history. */
const reporters = new WeakMap<ServedNode, Collector>();

/** Asks the members for their reports when a caller wants the view, and remembers the last of each. */
export class Collector {
  readonly #recorder: Recorder;
  readonly #removeSections: readonly (() => void)[] = [];
  readonly #reports = new Map<string, { readonly report: MemberReport; readonly receivedAt: number }>();
  /** `until` is by the member's clock. */
  readonly #recordings = new Map<string, Recording & { readonly until: number }>();
  readonly #node: ServedNode;
  readonly #reword: Reword;

  constructor(node: ServedNode, reword: Reword) {
    this.#node = node;
    this.#reword = reword;
    this.#recorder = new Recorder(node);
    if (reporters.has(node)) return;
    reporters.set(node, this);
    this.#removeSections = [
      node.addReportSection(sections.recording, (since) => this.#recorder.since(Number(since))),
      node.addReportSection(sections.log, async (): Promise<MemberLog> => {
        const { commitIndex, snapshotIndex } = node.stats();
        return {
          entries: (await node.readLog({ limit: logTailEntries })).map((entry) => summaryOfEntry(entry, node)),
          commitIndex,
          snapshotIndex,
        };
      }),
    ];
  }

  readonly view: () => Promise<ClusterView> = shared(async () => {
    const { nodeId } = this.#node;
    const others = await Promise.all(this.#others().map((id) => this.#ask(id)));
    // Last, because the others may have taken a second.
    const own = await this.#node.memberReport(nodeId);
    const now = performance.now();
    const answers = others.map(({ id, error }): [string, Answer] => {
      const last = this.#reports.get(id);
      return [id, { error, report: last?.report ?? null, ageMs: last === undefined ? null : now - last.receivedAt }];
    });
    const view = viewOf(own, new Map([...answers, [nodeId, { error: null, report: own, ageMs: 0 }]]), this.#reword);
    return withSizes(view, this.#node);
  });

  readonly history: () => Promise<ClusterHistory> = shared(async () => {
    await Promise.all([this.#node.nodeId, ...this.#others()].map((id) => this.#fetchRecording(id)));
    const all = [...this.#recordings.values()];
    const at = Date.now();
    const timeline = timelineOf(all).map((entry) => ({ ...entry, text: this.#reword(entry.text) }));
    return { at, samples: mergedSamples(all, at), timeline };
  });

  /** Null if the member does not respond, or has no admin API. */
  async logTail(id: string): Promise<MemberLog | null> {
    // Also null for a non-member: a page that is open may still ask for one that was just removed.
    const report = await this.#node.memberReport(id, { sections: { [sections.log]: null } }).catch(() => null);
    return (report?.sections[sections.log] as MemberLog | undefined) ?? null;
  }

  close(): void {
    this.#recorder.close();
    if (reporters.get(this.#node) === this) reporters.delete(this.#node);
    for (const remove of this.#removeSections) remove();
  }

  /** Also forgets the members that were removed. */
  #others(): readonly string[] {
    const { nodeId } = this.#node;
    const ids = this.#node.clusterInfo().nodes.map(({ id }) => id);
    for (const id of this.#reports.keys()) if (!ids.includes(id)) this.#reports.delete(id);
    for (const [id, { until }] of this.#recordings) {
      if (!ids.includes(id) && Date.now() - until > 3_600_000) this.#recordings.delete(id);
    }
    return ids.filter((id) => id !== nodeId);
  }

  async #ask(id: string): Promise<{ readonly id: string; readonly error: RaftError | null }> {
    try {
      this.#reports.set(id, { report: await this.#node.memberReport(id), receivedAt: performance.now() });
      return { id, error: null };
    } catch (error) {
      return { id, error: RaftError.from(error) };
    }
  }

  /** Requests only what is new, with an overlap for what was being recorded at the last request. */
  async #fetchRecording(id: string): Promise<void> {
    const known = this.#recordings.get(id) ?? { samples: [], events: [], until: 0 };
    const since = known.until - 1_000;
    const report = await this.#node.memberReport(id, { sections: { [sections.recording]: since } }).catch(() => null);
    const added = report?.sections[sections.recording] as Recording | undefined;
    if (report === null || added === undefined) return;
    this.#recordings.set(id, {
      samples: [...known.samples.filter(({ at }) => at < since), ...added.samples].slice(-maxSamples),
      events: [...known.events.filter(({ timestamp }) => timestamp < since), ...added.events].slice(-maxEvents),
      until: report.at,
    });
  }
}
