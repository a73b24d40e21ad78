import { DatabaseSync } from 'node:sqlite';
import { MemoryNetwork, memoryTransport, type PeerAddress, RaftNode } from '@raft/core';
import { sqliteStorage } from '@raft/storage-sqlite';
import { expect, it, onTestFinished } from 'vitest';
import { newPath } from './support/place.js';

const machine = { apply: () => 0, query: () => 0, async *snapshot() {}, restore: async () => {} };

/** A cluster whose nodes are recreated on the same files by each call. */
function clusterOf(...ids: readonly string[]): { path(id: string): string; make(id: string): RaftNode } {
  const network = new MemoryNetwork();
  const paths = new Map(ids.map((id) => [id, newPath()]));
  const peers = ids.map((id, i): PeerAddress => ({ id, address: 'memory', port: i + 1 }));
  const path = (id: string): string => paths.get(id)!;
  return {
    path,
    make(id) {
      const transport = memoryTransport({ network, port: ids.indexOf(id) + 1 });
      const storage = sqliteStorage({ path: path(id) });
      const node = new RaftNode({ nodeId: id, peers, stateMachine: { ...machine }, storage, transport });
      onTestFinished(() => node.stop({ graceful: false }));
      return node;
    },
  };
}

/** Changes the value of every record whose key begins with `prefix`, below the storage. */
function damage(path: string, prefix: string): void {
  const file = new DatabaseSync(path);
  const { changes } = file
    .prepare('UPDATE kv SET value = zeroblob(9) WHERE substr(key, 1, 1) = ?')
    .run(Buffer.from(prefix));
  file.close();
  expect(changes).toBeGreaterThan(0);
}

it.each([
  ['h', 'term and vote'],
  ['l', Buffer.from('l').toString('hex')],
])(
  'corruption under key %s, with no peer to repair it, names the store, the record and the next step',
  async (key, record) => {
    const cluster = clusterOf('a');
    const node = cluster.make('a');
    await node.start();
    await node.apply({});
    await node.stop({ graceful: false });
    damage(cluster.path('a'), key);
    const message = `^SQLite storage ${cluster.path('a')}: the record '${record}.*' is corrupt.*restore a backup`;
    await expect(cluster.make('a').start()).rejects.toMatchObject({
      code: 'RAFT_STORAGE_CORRUPT',
      message: expect.stringMatching(new RegExp(message)),
    });
  },
);

it.each(['h', 'l', 'p'])('corruption under key %s is repaired from the other members', async (key) => {
  const cluster = clusterOf('a', 'b', 'c');
  const nodes = ['a', 'b', 'c'].map(cluster.make);
  await Promise.all(nodes.map((node) => node.start()));
  await nodes[0]!.apply({});
  await nodes[2]!.stop();
  damage(cluster.path('c'), key);
  const again = cluster.make('c');
  await again.start();
  await again.apply({});
  expect(again.state).toBe('running');
});
