import { describe, expect, it } from 'vitest';
import type { Logger, Observer, TracedStep } from '../../../src/index.js';
import { after } from '../support/clock.js';
import { TestCluster, until } from '../support/cluster.js';

const traceId = '4bf92f3577b34da6a3ce929d0e0e4736';
const trace = `00-${traceId}-00f067aa0ba902b7-01`;

/** Records its calls, by method name. */
class Recorder {
  readonly heard: { readonly method: string; readonly what: Readonly<Record<string, unknown>> }[] = [];

  readonly observer = new Proxy<Observer>(
    {},
    { get: (_, method: string) => (what: never) => this.heard.push({ method, what }) },
  );

  of(method: keyof Observer): readonly Readonly<Record<string, unknown>>[] {
    return this.heard.filter((one) => one.method === method).map(({ what }) => what);
  }
}

describe('an observer', () => {
  it('is notified of writes, appends, commits, applies, calls and reads in batches', async () => {
    const recorder = new Recorder();
    await using cluster = await TestCluster.start(['a', 'b', 'c'], { enableLeasedReads: true });
    const leader = await cluster.leader();
    await leader.apply({ add: 1 });
    const stop = leader.observe(recorder.observer);
    await leader.applyMany(Array.from({ length: 100 }, () => ({ add: 1 })));
    await leader.read('total');
    await until(() => recorder.of('appendAcknowledged').length >= 2);
    expect(recorder.of('callsAccepted')).toEqual([{ commands: 100 }]);
    expect(recorder.of('callsFinished')).toEqual([{ commands: 100, durationMs: expect.any(Number) }]);
    expect(recorder.of('written')[0]).toMatchObject({ entries: 100, bytes: expect.any(Number) });
    expect(recorder.of('committed')).toContainEqual({ from: expect.any(Number), to: leader.stats().commitIndex });
    expect(recorder.of('applied').at(-1)).toMatchObject({ to: leader.stats().lastApplied });
    expect(new Set(recorder.of('appendSent').map(({ peer }) => peer)).size).toBe(2);
    expect(recorder.of('appendSent')[0]).toMatchObject({ entries: 100 });
    expect(recorder.of('readFinished')).toEqual([
      { consistency: 'linearizable', durationMs: expect.any(Number), error: null },
    ]);
    stop();
    const { length } = recorder.heard;
    await leader.apply({ add: 1 });
    expect(recorder.heard.length).toBe(length);
  });

  it('receives failed calls, counted by reason', async () => {
    const recorder = new Recorder();
    await using cluster = new TestCluster(['a'], { observer: recorder.observer, maxPendingProposals: 10 });
    const node = await cluster.start('a');
    await until(() => node.isLeader);
    const aborted = AbortSignal.abort(new Error('too late'));
    await Promise.allSettled([
      node.apply({ add: 1 }, { signal: aborted }),
      ...Array.from({ length: 15 }, () => node.apply({ add: -1 })),
    ]);
    await until(() => recorder.of('callsFailed').length === 3);
    expect(recorder.of('callsFailed')).toEqual([
      { reason: 'aborted', commands: 1 },
      { reason: 'RAFT_OVERLOADED', commands: 5 },
      { reason: 'RAFT_COMMAND_REJECTED', commands: 10 },
    ]);
    await node.read('total', { consistency: 'lease' }).catch(() => {});
    expect(recorder.of('readFinished')).toMatchObject([{ consistency: 'lease', error: 'RAFT_INVALID_CONFIG' }]);
  });

  it('receives the start and end of elections, snapshots and membership changes', async () => {
    const spans: string[] = [];
    const observer: Observer = {
      spanBegan: ({ name, attributes }) => {
        spans.push(`${name} begins`);
        return ({ error }) => spans.push(`${name} of ${attributes.method ?? 'this node'} ends: ${error ?? 'well'}`);
      },
    };
    await using cluster = await TestCluster.start(['a'], { observer });
    const node = cluster.node('a');
    await node.apply({ add: 1 });
    await node.snapshot();
    await node.removeNode('a').catch(() => {});
    await node.updateNode('a', 'memory', 99);
    expect(spans).toEqual([
      'election begins',
      'election of this node ends: well',
      'snapshot begins',
      'snapshot of this node ends: well',
      'membership begins',
      expect.stringMatching(/^membership of removeNode ends: the change would leave no voters/),
      'membership begins',
      'membership of updateNode ends: well',
    ]);
  });

  it('that throws is logged, and harms neither the node nor the other observers', async () => {
    const lines: unknown[] = [];
    const recorder = new Recorder();
    await using cluster = new TestCluster(['a'], { logger: loggerTo(lines) });
    const node = await cluster.start('a');
    node.observe({
      applied: () => {
        throw new Error('no disk for metrics');
      },
    });
    node.observe(recorder.observer);
    expect((await node.apply({ add: 1 })).value).toBe(1);
    expect(recorder.of('applied').length).toBeGreaterThan(0);
    expect(lines).toContainEqual(expect.objectContaining({ message: 'an observer threw', method: 'applied' }));
  });
});

describe('a command with a trace', () => {
  it('is reported at every step on every node, unlike commands without a trace', async () => {
    const steps = new Map<string, TracedStep[]>();
    await using cluster = new TestCluster(['a', 'b', 'c']);
    for (const id of ['a', 'b', 'c']) {
      const heard: TracedStep[] = [];
      steps.set(id, heard);
      await cluster.start(id, { observer: { traced: (together) => heard.push(...together) } });
    }
    const leader = await cluster.leader();
    const follower = await cluster.follower();
    await leader.apply({ add: 1 });
    const { index, term } = await follower.apply({ add: 1 }, { trace, requestId: 'order-7' });
    const stepsOn = (id: string): string[] => steps.get(id)!.map(({ step, peer }) => `${step}${peer ?? ''}`);
    const others = ['a', 'b', 'c'].filter((id) => id !== leader.nodeId);
    const onLeader = ['append', ...others.map((id) => `replicate${id}`), 'commit', 'apply'];
    const onFollower = (id: string): string[] => {
      const steps = ['append', 'apply', 'commit'];
      return id === follower.nodeId ? [...steps, `forward${leader.nodeId}`] : steps;
    };
    await until(() => stepsOn(leader.nodeId).length === 5);
    await until(() => others.every((id) => stepsOn(id).length === onFollower(id).length));
    expect(stepsOn(leader.nodeId).sort()).toEqual(onLeader.sort());
    for (const id of others) expect(stepsOn(id).sort()).toEqual(onFollower(id));
    for (const step of [...steps.values()].flat()) {
      expect(step).toMatchObject({ trace, requestId: 'order-7', index, term });
      expect(step.durationMs).toBeGreaterThanOrEqual(0);
    }
  });

  it('is reported together with the other traced commands of its batch', async () => {
    const batches: string[] = [];
    const observer: Observer = {
      traced: (steps) => batches.push(steps.map(({ step, requestId }) => `${step} ${requestId}`).join(', ')),
    };
    await using cluster = await TestCluster.start(['a'], { observer });
    const node = cluster.node('a');
    await node.barrier();
    await Promise.all(['x', '', 'y'].map((requestId) => node.apply({ add: 1 }, { requestId })));
    expect(batches.sort()).toEqual(['append x, append y', 'apply x, apply y', 'commit x, commit y']);
  });

  it('is found by its request id in the log lines of every node', async () => {
    const lines = new Map(['a', 'b', 'c'].map((id) => [id, [] as Record<string, unknown>[]]));
    await using cluster = new TestCluster(['a', 'b', 'c']);
    for (const [id, written] of lines) await cluster.start(id, { logger: loggerTo(written) });
    const follower = await cluster.follower();
    await follower.apply({ add: 1 }, { requestId: 'order-7' });
    await follower.apply({ add: 1 }, { trace });
    const applied = (id: string) => lines.get(id)!.filter(({ message }) => message === 'command applied');
    await until(() => [...lines.keys()].every((id) => applied(id).length === 2));
    for (const id of lines.keys()) {
      expect(applied(id)[0]).toMatchObject({ level: 'debug', nodeId: id, clusterId: 'default', requestId: 'order-7' });
      expect(applied(id)[1]).toMatchObject({ traceId, spanId: '00f067aa0ba902b7' });
    }
  });

  it('needs a valid trace and request id', async () => {
    await using cluster = await TestCluster.start(['a']);
    const node = cluster.node('a');
    for (const options of [
      { trace: 'two words' },
      { requestId: 'two words' },
      { requestId: 'é' },
      { requestId: 'x'.repeat(127) },
    ]) {
      await expect(node.apply({ add: 1 }, options)).rejects.toMatchObject({ code: 'RAFT_INVALID_COMMAND' });
    }
  });
});

it('with logRaftDetails every message is logged', async () => {
  const lines: Record<string, unknown>[] = [];
  await using cluster = new TestCluster(['a', 'b', 'c']);
  await Promise.all([cluster.start('a', { logger: loggerTo(lines) }), cluster.start('b'), cluster.start('c')]);
  const node = cluster.node('a');
  await cluster.leader();
  expect(lines.filter(({ message }) => /^(sent|received) /.test(String(message)))).toEqual([]);
  await node.updateConfig({ logRaftDetails: true });
  await until(() =>
    lines.some(({ message, peer }) => /^received heartbeat/.test(String(message)) && peer !== undefined),
  );
  await until(() => lines.some(({ message, term }) => /^sent heartbeat/.test(String(message)) && term !== undefined));
});

function loggerTo(lines: unknown[], bindings: Readonly<Record<string, unknown>> = {}): Logger {
  const write = (level: string) => (fields: Readonly<Record<string, unknown>>, message: string) => {
    lines.push({ ...bindings, ...fields, level, message });
  };
  return {
    trace: write('trace'),
    debug: write('debug'),
    info: write('info'),
    warn: write('warn'),
    error: write('error'),
    child: (more) => loggerTo(lines, { ...bindings, ...more }),
  };
}

it('replayed entries report no trace steps or events again, but new entries do', async () => {
  await using cluster = await TestCluster.start(['a'], { sessionTtlMs: 50 });
  const first = await cluster.leader();
  await first.session({ id: 'idle' }).apply({ add: 1 });
  await after(60);
  const { index: last } = await first.apply({ add: 1 }, { trace });
  await first.stop();
  const recorder = new Recorder();
  await cluster.start('a', { observer: recorder.observer });
  const { index } = await (await cluster.leader()).apply({ add: 1 }, { trace });
  await until(() => recorder.of('traced').length >= 3);
  expect(recorder.of('traced').flat()).toMatchObject([{ index }, { index }, { index }]);
  const commits = recorder.of('happened').filter(({ type }) => type === 'log.committed');
  expect(commits[0].data.from).toBe(last + 1);
  const types = recorder.of('happened').map(({ type }) => type);
  expect(types).toContain('leader.elected');
  expect(types.filter((type) => /^(session|cluster\.(updated|membership)|node\.joined)/.test(type))).toEqual([]);
});
