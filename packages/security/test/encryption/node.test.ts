import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { type AppliedEntry, MemoryNetwork, memoryTransport, RaftNode, type StateMachine } from '@raft/core';
import { type EncryptedStorage, encryptedStorage } from '@raft/security';
import { sqliteStorage } from '@raft/storage-sqlite';
import { expect, it, onTestFinished } from 'vitest';
import { temporaryDirectory } from '../support/directory.js';

/** Counts the characters that it is given. */
class Length implements StateMachine<string, number, null, number> {
  #total = 0;

  apply({ command }: AppliedEntry<string>): number {
    this.#total += command.length;
    return this.#total;
  }

  query(): number {
    return this.#total;
  }

  async *snapshot(): AsyncGenerator<Uint8Array> {
    yield Buffer.from(String(this.#total));
  }

  async restore(snapshot: AsyncIterable<Uint8Array>): Promise<void> {
    for await (const bytes of snapshot) this.#total = Number(`${Buffer.from(bytes)}`);
  }
}

async function startNode(storage: EncryptedStorage): Promise<RaftNode<string, number, null, number>> {
  const peers = [{ id: 'a', address: 'memory', port: 1 }];
  const transport = memoryTransport({ network: new MemoryNetwork(), port: 1 });
  const node = new RaftNode({ nodeId: 'a', peers, stateMachine: new Length(), storage, transport });
  onTestFinished(() => node.stop());
  await node.start();
  return node;
}

it('a node serves during a rekey, restarts with only the new key, and stores no plaintext', async () => {
  const directory = temporaryDirectory();
  const path = join(directory, 'raft.db');
  const first = '01'.repeat(32);
  const second = '02'.repeat(32);
  const open = (key: string): EncryptedStorage => encryptedStorage(sqliteStorage({ path }), { key });
  const storage = open(first);
  const node = await startNode(storage);
  for (let n = 0; n < 200; n++) await node.apply('x'.repeat(2000));
  let isDone = false;
  const rekeyed = storage.rekey({ key: second }).finally(() => {
    isDone = true;
  });
  let served = 0;
  for (; !isDone; served++) await node.apply('x');
  expect((await rekeyed).records).toBeGreaterThan(200);
  expect(served).toBeGreaterThan(0);
  const files = readdirSync(directory).map((file) => readFileSync(join(directory, file), 'latin1'));
  expect(files.join('').length).toBeGreaterThan(400_000);
  expect(files.join('')).not.toContain('x'.repeat(8));
  await node.stop();
  const restarted = await startNode(open(second));
  expect((await restarted.read(null)).value).toBe(400_000 + served);
}, 60_000);
