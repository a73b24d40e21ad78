import { EventEmitter } from 'node:events';
import { beforeEach, describe, expect, it, vi } from 'vitest';
import { Collector } from '../src/cluster/collector.js';
import { Recorder } from '../src/cluster/recorder.js';
import { mergedSamples } from '../src/cluster/samples.js';
import { useFakeTime } from './support/fake-time.js';

beforeEach(() => useFakeTime({ now: 0 }));
const pass = (ms) => vi.advanceTimersByTimeAsync(ms);

/** A node whose figures the test sets. It can ask the others in `members` for their reports. */
function fakeNode(nodeId = 'a', members = new Map()) {
  const providers = new Map();
  const node = Object.assign(new EventEmitter(), {
    nodeId,
    state: 'running',
    figures: { appliedOps: 100, applyLatencyP50Ms: 2, applyLatencyP99Ms: 8 },
    reads: 100,
    lags: [null],
    stats: () => ({ ...node.figures }),
    clusterInfo: () => ({ nodes: [...members.keys()].map((id) => ({ id })) }),
    happen: (type, data = {}) => node.emit(type, { nodeId, type, data, timestamp: Date.now() }),
    addReportSection(name, provide) {
      providers.set(name, provide);
      return () => providers.delete(name);
    },
    report: (sections) => ({
      at: Date.now(),
      stats: node.stats(),
      reads: node.reads,
      leaderSilenceMs: 1_100,
      cluster: { nodes: node.lags.map((lag) => ({ lag })) },
      sections: Object.fromEntries(Object.entries(sections).map(([name, arg]) => [name, providers.get(name)?.(arg)])),
    }),
    memberReport: async (id, { sections = {} } = {}) => members.get(id).report(sections),
  });
  members.set(nodeId, node);
  return node;
}

describe('a member', () => {
  function record(changes = {}) {
    const node = Object.assign(fakeNode(), changes);
    const recorder = new Recorder(node);
    return { node, recorder, times: (since = 0) => recorder.since(since).samples.map(({ at }) => at) };
  }

  it('samples rates per second, its latency and the highest lag', async () => {
    const { node, recorder } = record({ lags: [null, 7, 3] });
    node.figures.appliedOps += 50;
    node.reads += 10;
    await pass(5_000);
    expect(recorder.since(0).samples).toEqual([{ at: 5_000, writes: 10, reads: 2, p50Ms: 2, p99Ms: 8, lag: 7 }]);
  });

  it('does not count a replay as writes', async () => {
    const { node, recorder } = record();
    Object.assign(node.figures, { appliedOps: 650, replayedOps: 500 });
    await pass(5_000);
    expect(recorder.since(0).samples).toMatchObject([{ writes: 10 }]);
  });

  it('has no latency without writes, and no lag unless it leads', async () => {
    const { recorder } = record();
    await pass(5_000);
    expect(recorder.since(0).samples).toEqual([
      { at: 5_000, writes: 0, reads: 0, p50Ms: null, p99Ms: null, lag: null },
    ]);
  });

  it.each([
    [2_000, [5_000, 10_000]],
    [4_500, [10_000]],
  ])('that starts at %d samples on multiples of 5 s, each over at least a second', async (start, expected) => {
    const { node, times } = record({ state: 'created' });
    await pass(start);
    node.state = 'running';
    node.happen('node.started');
    await pass(10_000 - start);
    expect(times()).toEqual(expected);
  });

  it('goes on sampling after its clock is set back', async () => {
    vi.setSystemTime(60_000);
    const { times } = record();
    vi.setSystemTime(0);
    await pass(10_000);
    expect(times()).toEqual([10_000]);
  });

  it('keeps the samples of 15 minutes', async () => {
    const { times } = record();
    await pass(15 * 60_000 + 5_000);
    expect([times().length, times()[0]]).toEqual([180, 10_000]);
  });

  it('keeps its last 200 events', () => {
    const { node, recorder } = record();
    for (let index = 0; index <= 200; index++) node.happen('snapshot.restored', { index });
    const { events } = recorder.since(0);
    expect([events.length, events[0].data.index]).toEqual([200, 1]);
  });

  it('gives only what it has recorded at or after a time', async () => {
    const { node, recorder } = record();
    for (let round = 0; round < 2; round++) {
      await pass(5_000);
      node.happen('snapshot.completed');
    }
    expect(recorder.since(10_000)).toMatchObject({ samples: [{ at: 10_000 }], events: [{ timestamp: 10_000 }] });
  });

  it('records a campaign and the silence of a lost leader, and no other change of role', async () => {
    const { node, recorder } = record();
    node.happen('leader.lost');
    for (const to of ['candidate', 'leader']) node.happen('role.changed', { to });
    await pass(0);
    expect(recorder.since(0).events).toMatchObject([{ silenceMs: 1_100 }, { data: { to: 'candidate' } }]);
  });

  it.each([
    ['its admin API is closed', ({ recorder }) => recorder.close()],
    ['it has stopped', ({ node }) => Object.assign(node, { state: 'stopped' })],
    ['it has failed', ({ node }) => Object.assign(node, { state: 'failed' })],
  ])('leaves no timer once %s', async (_, end) => {
    end(record());
    await pass(5_000);
    expect(vi.getTimerCount()).toBe(0);
  });
});

describe("the cluster's history", () => {
  const collect = (node) => new Collector(node, (text) => text);
  const textsOf = async (collector) => (await collector.history()).timeline.map(({ text }) => text);

  function pair() {
    const members = new Map();
    const [a, b] = ['a', 'b'].map((id) => fakeNode(id, members));
    return { members, a, b, ofA: collect(a), ofB: collect(b) };
  }

  it('has each sample and event of every member once, however often it is requested', async () => {
    const { a, b, ofA } = pair();
    const restore = (node, index) => node.happen('snapshot.restored', { index });
    restore(a, 1);
    await pass(10_000);
    restore(b, 2);
    await ofA.history();
    await pass(5_000);
    b.happen('cluster.quorum.lost');
    const { samples, timeline } = await ofA.history();
    expect(samples.map(({ at }) => at)).toEqual([5_000, 10_000, 15_000]);
    expect(timeline.map(({ at, text }) => `${at} ${text[0]}`)).toEqual(['15000 b', '10000 b', '0 a']);
  });

  it('does not lose old events to repeats of a recent one', async () => {
    const { b, ofA } = pair();
    b.happen('node.started');
    await pass(2_000);
    b.happen('snapshot.completed');
    for (let request = 0; request < 200; request++) await ofA.history();
    expect(await textsOf(ofA)).toEqual(['b took a snapshot', 'b started']);
  });

  it.each([
    ['does not respond', ({ b }) => Object.assign(b, { report: () => Promise.reject(new Error('down')) })],
    ['has closed its admin API', ({ ofB }) => ofB.close()],
  ])('keeps what it has of a member that %s', async (_, change) => {
    const cluster = pair();
    cluster.b.happen('node.started');
    await cluster.ofA.history();
    change(cluster);
    cluster.b.happen('snapshot.completed');
    await pass(3_600_001);
    expect(await textsOf(cluster.ofA)).toEqual(['b started']);
  });

  it('forgets a removed member after an hour', async () => {
    const { members, b, ofA } = pair();
    vi.setSystemTime(1_000);
    b.happen('node.started');
    await ofA.history();
    members.delete('b');
    vi.setSystemTime(3_601_000);
    expect(await textsOf(ofA)).toEqual(['b started']);
    vi.setSystemTime(3_601_001);
    expect(await textsOf(ofA)).toEqual([]);
  });

  it("comes from a member's first admin API, whatever later ones do", async () => {
    const { b, ofA } = pair();
    b.happen('node.started');
    collect(b).close();
    collect(b);
    expect(await textsOf(ofA)).toEqual(['b started']);
  });

  it('comes from a new admin API once the first is closed', async () => {
    const { b, ofA, ofB } = pair();
    ofB.close();
    collect(b);
    b.happen('snapshot.completed');
    expect(await textsOf(ofA)).toEqual(['b took a snapshot']);
  });

  it('is collected once for callers that ask together', async () => {
    const { b, ofA } = pair();
    await pass(0);
    const report = vi.spyOn(b, 'report');
    await Promise.all([ofA.history(), ofA.history()]);
    expect(report).toHaveBeenCalledOnce();
  });

  it('without a leader has the writes of the member that is not catching up', () => {
    const recordings = [900, 10].map((writes) => ({ samples: [{ at: 5_000, writes, lag: null }] }));
    expect(mergedSamples(recordings, 5_000)).toMatchObject([{ writes: 10, lag: null }]);
  });
});
