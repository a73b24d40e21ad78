// Only compiled: what users write and expect to type-check, and what must not.
import { createNode } from '@raft/config';
import { MemoryNetwork, memoryTransport, RaftNode } from '@raft/core';
import type { dnsDiscovery } from '@raft/discovery-dns';
import { type JsonValue, KvClient, type KvEntry, type KvNode, KvStateMachine } from '@raft/kv';
import { sqliteStorage } from '@raft/storage-sqlite';

const node = new RaftNode({
  nodeId: 'a',
  stateMachine: new KvStateMachine(),
  storage: sqliteStorage({ path: 'raft.db', logger: console }),
  transport: memoryTransport({ network: new MemoryNetwork(), port: 1 }),
  logger: console,
});
await createNode('raft.yaml', { stateMachine: new KvStateMachine(), logger: console });
export const discoveryLogger: Parameters<typeof dnsDiscovery>[0]['logger'] = console;

interface Owner {
  readonly name: string;
  manager?: Owner | null;
}
interface Flags {
  dark: boolean;
  limit?: number;
  owners: Owner[];
  byRegion: Record<string, Owner>;
}

const flags = new KvClient<Flags>(node);
await flags.set('ui', { dark: true, owners: [], byRegion: {} });
export const entry: KvEntry<Flags> | null = await flags.get('ui');
export const lists = new KvClient<readonly Owner[]>(node);
export const unions = new KvClient<Owner | string | null>(node);
export const generic = <V extends JsonValue>(any: KvNode): KvClient<V> => new KvClient<V>(any);

// @ts-expect-error a field is missing
await flags.set('ui', { dark: true });
// @ts-expect-error a date does not survive JSON
new KvClient<{ at: Date }>(node);
// @ts-expect-error nor does a map
new KvClient<Map<string, string>>(node);
// @ts-expect-error nor does a big integer
new KvClient<{ count: bigint }>(node);
// @ts-expect-error nor does a function
new KvClient<{ run(): void }>(node);
