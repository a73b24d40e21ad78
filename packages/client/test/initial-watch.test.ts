import { KvClient, KvStateMachine } from '@raft/kv';
import { describe, expect, it, vi } from 'vitest';
import { range } from '../../../tooling/vitest/lists.ts';
import { Cluster, until } from './support/cluster.ts';

describe.each(['a member', 'a remote client'])('a watch with initial on %s', (where) => {
  async function start() {
    const machine = new KvStateMachine();
    const opened = vi.spyOn(machine, 'openWatch');
    const cluster = await Cluster.start(1, {}, { stateMachine: machine });
    await until(() => expect(cluster.leader.node.clusterInfo().applicationVersion).toBeGreaterThan(1));
    const node = where === 'a member' ? cluster.leader.node : await cluster.connect();
    const writer = new KvClient(cluster.leader.node);
    return { node, writer, opened, [Symbol.asyncDispose]: () => cluster[Symbol.asyncDispose]() };
  }

  it('goes on after writes to other keys have exceeded the history while its reader had the listing', async () => {
    await using map = await start();
    const { node, writer, opened } = map;
    await writer.limitHistory({ maxChanges: 5 });
    await writer.set('config/a', 1);
    const watch = new KvClient(node).watch({ prefix: 'config/', initial: true });
    expect((await watch.next()).value).toMatchObject({ key: 'config/a' });
    expect(opened).toHaveBeenCalledOnce();
    await writer.setMany(range(50).map((value) => ({ key: 'other', value })));
    await writer.set('config/b', 2);
    await writer.setMany(range(50).map((value) => ({ key: 'other', value })));
    await writer.set('config/c', 3);
    expect((await watch.next()).value.key).toBe('config/b');
    expect((await watch.next()).value.key).toBe('config/c');
    await watch.return();
  });

  it('is open before the second page is read, and is closed if that fails', async () => {
    await using map = await start();
    const { node, writer } = map;
    await writer.setMany(range(1_001).map((value) => ({ key: `config/${value}`, value })));
    const read = node.read.bind(node);
    const watch = vi.spyOn(node, 'watch');
    vi.spyOn(node, 'read').mockImplementation((query, options) =>
      query.after === undefined ? read(query, options) : Promise.reject(new Error(`${watch.mock.calls.length} open`)),
    );
    await expect(new KvClient(node).watch({ prefix: 'config/', initial: true }).next()).rejects.toThrow('1 open');
    expect(await watch.mock.results[0].value.next()).toMatchObject({ done: true });
  });
});
