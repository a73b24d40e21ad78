import { describe, expect, it } from 'vitest';
import { RaftError, type RaftEvent, type RaftEvents, RaftEventType, type RaftNode } from '../../../src/index.js';
import { addressOf, placeOf, TestCluster, until } from '../support/cluster.js';

type AnyNode = Pick<RaftNode, 'on' | 'nodeId'>;

/** All events of a node, in order. */
class Record {
  readonly events: RaftEvent[] = [];

  constructor(node: AnyNode) {
    for (const type of Object.values(RaftEventType)) node.on(type, (event) => this.events.push(event));
  }

  of<T extends keyof RaftEvents>(type: T): readonly RaftEvents[T][] {
    return this.events.filter((event) => event.type === type).map(({ data }) => data as RaftEvents[T]);
  }
}

/** A cluster whose nodes are listened to from the beginning. */
async function recorded(cluster: TestCluster): Promise<(node: AnyNode) => Record> {
  const records = new Map(cluster.ids.map((id) => [id, new Record(cluster.make(id))]));
  await Promise.all(cluster.ids.map((id) => cluster.node(id).start()));
  return ({ nodeId }) => records.get(nodeId)!;
}

describe('events', () => {
  it('report how a cluster forms, elects a leader and commits', async () => {
    await using cluster = new TestCluster(['a', 'b', 'c']);
    const heardBy = await recorded(cluster);
    const leader = await cluster.leader();
    const follower = await cluster.follower();
    await follower.apply({ add: 1 });
    await until(() => heardBy(follower).of('cluster.quorum.achieved').length > 0);
    for (const node of [leader, follower]) {
      const heard = heardBy(node);
      expect(heard.events[0]).toMatchObject({
        nodeId: node.nodeId,
        clusterId: 'default',
        timestamp: expect.any(Number),
      });
      expect(heard.of('node.started')).toEqual([{}]);
      expect(heard.of('cluster.formed')).toEqual([{ members: ['a', 'b', 'c'] }]);
      expect(heard.of('cluster.updated')[0]).toMatchObject({ index: 1, members: ['a', 'b', 'c'] });
      expect(heard.of('node.joined').map(({ nodeId }) => nodeId)).toEqual(['a', 'b', 'c']);
      expect(heard.of('leader.elected').at(-1)).toMatchObject({ leaderId: leader.nodeId, term: leader.term });
      expect(heard.of('log.appended').at(-1)).toEqual(heard.of('log.committed').at(-1));
    }
    expect(heardBy(leader).of('leader.elected').at(-1)).toMatchObject({ votesReceived: 2, votesTotal: 3 });
    expect(heardBy(follower).of('leader.elected').at(-1)).toMatchObject({ votesReceived: null });
    expect(heardBy(leader).of('role.candidate').length).toBeGreaterThan(0);
    expect(heardBy(leader).of('role.leader').at(-1)).toEqual({ term: leader.term });
  });

  it('have listeners that may fail, run once, or be removed', async () => {
    await using cluster = await TestCluster.start(['a']);
    const node = cluster.node('a');
    const heard: string[] = [];
    const once = (): unknown => heard.push('once');
    const left = (): unknown => heard.push('left');
    node.on('log.committed', async () => {
      heard.push('rejects');
      throw new Error('on purpose');
    });
    node.once('log.committed', once).once('log.committed', left).off('log.committed', left);
    await node.apply({ add: 1 });
    await node.apply({ add: 1 });
    expect(heard).toEqual(['rejects', 'once', 'rejects']);
    // A listener that re-registers itself, and a permanent one that is also registered with `once`.
    heard.length = 0;
    const again = (): unknown => node.once('log.committed', again) && heard.push('again');
    const stays = (): unknown => heard.push('stays');
    node.once('log.committed', again).on('log.committed', stays).once('log.committed', stays);
    await node.apply({ add: 1 });
    await node.apply({ add: 1 });
    expect(heard.filter((one) => one !== 'rejects').sort()).toEqual(['again', 'again', 'stays', 'stays']);
  });

  it('stop streaming when the node stops, and a stream that is opened later ends at once', async () => {
    const ended = new TestCluster(['a']).make('a');
    const before = ended.events().next();
    await ended.stop();
    expect([await before, await ended.events().next()]).toEqual(Array(2).fill({ value: undefined, done: true }));
  });

  it('report a leadership transfer', async () => {
    await using cluster = new TestCluster(['a', 'b', 'c']);
    const heardBy = await recorded(cluster);
    const leader = await cluster.leader();
    const { leader: to } = await leader.transferLeadership();
    const heard = heardBy(leader);
    expect(heard.of('leader.transfer')).toEqual([{ from: leader.nodeId, to }]);
    expect(heard.of('leader.stepdown').length).toBe(1);
    expect(heard.of('leader.lost').length).toBeGreaterThan(0);
    expect(heard.of('role.follower').length).toBeGreaterThan(0);
    await leader.stop();
    expect(heard.events.at(-1)).toMatchObject({ type: 'node.stopped' });
  });

  it('report when a member fails and comes back, and when the quorum is lost and regained', async () => {
    await using cluster = new TestCluster(['a', 'b', 'c'], { checkQuorum: false });
    const heardBy = await recorded(cluster);
    const leader = await cluster.leader();
    const heard = heardBy(leader);
    await until(() => heard.of('cluster.quorum.achieved').length === 1);
    const [first, second] = ['a', 'b', 'c'].filter((id) => id !== leader.nodeId) as [string, string];
    cluster.network.isolate(first);
    await until(() => heard.of('node.failed').length === 1);
    expect(heard.of('node.failed')).toEqual([{ nodeId: first, error: expect.stringMatching(/no contact for \d+ ms/) }]);
    expect(heard.of('cluster.quorum.lost')).toEqual([]);
    cluster.network.isolate(second);
    await until(() => heard.of('cluster.quorum.lost').length === 1);
    expect(heard.of('cluster.quorum.lost')).toEqual([{ totalNodes: 3, healthyNodes: 1, required: 2 }]);
  });

  it('report that a member is reachable again', async () => {
    await using cluster = new TestCluster(['a', 'b', 'c']);
    const heardBy = await recorded(cluster);
    const leader = await cluster.leader();
    const follower = await cluster.follower();
    const heard = heardBy(leader);
    await follower.stop({ graceful: false });
    await until(() => heard.of('node.failed').length === 1);
    await cluster.start(follower.nodeId);
    await until(() => heard.of('node.recovered').length === 1);
    expect(heard.of('node.recovered')).toEqual([{ nodeId: follower.nodeId }]);
  });

  it('report how a membership change affected each member', async () => {
    await using cluster = new TestCluster(['a', 'b', 'c'], { stabilizationTimeMs: 0 });
    const heardBy = await recorded(cluster);
    await cluster.start('d', { peers: [] });
    const leader = await cluster.leader();
    const [other] = ['a', 'b', 'c'].filter((id) => id !== leader.nodeId) as [string];
    await leader.addNode(...placeOf('d'));
    await leader.demoteNode('d');
    await leader.updateNode('d', 'elsewhere', 9);
    await leader.removeNode(other);
    const changes = heardBy(leader).of('cluster.membership.changed').slice(3);
    expect(changes.map(({ action, nodeId }) => `${nodeId} ${action}`)).toEqual([
      'd added',
      'd promoted',
      'd demoted',
      'd updated',
      `${other} removed`,
    ]);
    expect(changes.at(-1)).toMatchObject({ before: ['a', 'b', 'c', 'd'] });
    expect(changes.at(-1)!.after).not.toContain(other);
    expect(heardBy(leader).of('node.joined').at(-1)).toEqual({
      nodeId: 'd',
      address: 'memory',
      port: addressOf('d').port,
    });
    expect(heardBy(leader).of('node.left')).toEqual([{ nodeId: other }]);
  });

  it('report snapshots taken, failed and restored, and log compaction', async () => {
    await using cluster = new TestCluster(['a', 'b', 'c'], { trailingLogs: 0, trailingBytes: 0 });
    const heardBy = await recorded(cluster);
    const leader = await cluster.leader();
    const follower = await cluster.follower();
    cluster.network.isolate(follower.nodeId);
    for (let i = 0; i < 20; i++) await leader.apply({ add: 1 });
    const heard = heardBy(leader);
    const machine = cluster.machine(leader.nodeId);
    const { snapshot } = machine;
    machine.snapshot = () => {
      throw new Error('no memory');
    };
    await leader.snapshot().catch(() => {});
    expect(heard.of('snapshot.failed')).toEqual([{ error: expect.stringContaining('no memory') }]);
    machine.snapshot = snapshot;
    await until(() => leader.clusterInfo().nodes.some(({ lastContactMs }) => lastContactMs! > 500));
    const { index, term, bytes } = await leader.snapshot();
    expect(heard.of('snapshot.started')).toEqual([{ index }]);
    expect(heard.of('snapshot.completed')).toEqual([{ index, term, bytes, durationMs: expect.any(Number) }]);
    await until(() => heard.of('log.compacted').length > 0);
    cluster.network.heal();
    await until(() => heardBy(follower).of('snapshot.restored').length > 0);
    expect(heardBy(follower).of('snapshot.restored')[0]).toMatchObject({ index, term });
  });

  it('report that uncommitted entries were replaced', async () => {
    await using cluster = new TestCluster(['a', 'b', 'c']);
    const heardBy = await recorded(cluster);
    const old = await cluster.leader();
    await old.apply({ add: 1 });
    cluster.network.isolate(old.nodeId);
    const lost = old.apply({ add: 100 }).catch(() => {});
    await until(() => !old.isLeader);
    await (await cluster.leader()).apply({ add: 1 });
    cluster.network.heal();
    await until(() => heardBy(old).of('log.truncated').length > 0);
    expect(heardBy(old).of('log.truncated')).toEqual([{ from: expect.any(Number), to: expect.any(Number) }]);
    await lost;
  });

  it('report why a node has failed', async () => {
    await using cluster = new TestCluster(['a']);
    const heardBy = await recorded(cluster);
    const node = cluster.node('a');
    await node.apply({ add: 1 });
    cluster.storages.get('a')!.batch = () => Promise.reject(new RaftError('RAFT_STORAGE_FAILED', 'the disk is gone'));
    await node.apply({ add: 1 }).catch(() => {});
    await until(() => node.state === 'failed');
    expect(heardBy(node).of('storage.failed')).toEqual([{ error: 'the disk is gone' }]);
    expect(heardBy(node).of('node.failed')).toEqual([{ nodeId: 'a', error: 'the disk is gone' }]);
  });
});
