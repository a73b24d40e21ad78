import { RaftNode, type Storage } from '../../src/index.js';
import { TestCluster, until } from '../node/support/cluster.js';

export async function opened<T>(storage: Storage, use: () => Promise<T>): Promise<T> {
  await storage.open();
  try {
    return await use();
  } finally {
    await storage.close();
  }
}

/** The keys that begin with `prefix`, of a storage that is closed. */
export function keysOf(storage: Storage, prefix: string): Promise<Buffer[]> {
  const end = Buffer.from([prefix.charCodeAt(0) + 1]);
  return opened(storage, async () =>
    (await storage.getRange(Buffer.from(prefix), end)).map(({ key }) => Buffer.from(key)),
  );
}

/** The storage of `a`, after a cluster of three has applied ten commands and stopped. */
export async function survivor(): Promise<Storage> {
  await using cluster = await TestCluster.start(['a', 'b', 'c']);
  for (let i = 0; i < 10; i++) await (await cluster.leader()).apply({ add: 1 });
  await until(() => cluster.machine('a').total === 10);
  return cluster.storages.get('a')!;
}

export async function chunksOf(stream: AsyncIterable<Uint8Array>): Promise<Buffer[]> {
  const chunks: Buffer[] = [];
  for await (const chunk of stream) chunks.push(Buffer.from(chunk));
  return chunks;
}

export async function* streamOf(chunks: readonly Uint8Array[]): AsyncGenerator<Uint8Array> {
  yield* chunks;
}

/** Restores `backup` into `storage`, starts node `a` on it, and returns its total. */
export async function totalIn(backup: readonly Uint8Array[], storage: Storage): Promise<number> {
  await RaftNode.restore(streamOf(backup), storage);
  await using cluster = new TestCluster([]);
  cluster.storages.set('a', storage);
  return (await (await cluster.start('a')).read('total')).value;
}
