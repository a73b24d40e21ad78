import { Readable } from 'node:stream';
import { buffer, json } from 'node:stream/consumers';
import { MemoryNetwork, memoryStorage, memoryTransport, RaftError, RaftNode } from '@raft/core';
import { decryptBackup } from '@raft/security';
import { encryptHistory } from '@raft/security/internal';
import { describe, expect, it } from 'vitest';
import { after, clock, until } from '../../../../tooling/vitest/virtual-clock.ts';

const key = 'ab'.repeat(32);

class List {
  items = [];
  apply({ command }) {
    return this.items.push(command);
  }
  async *snapshot() {
    yield Buffer.from(JSON.stringify(this.items));
  }
  async restore(snapshot) {
    this.items = await json(snapshot);
  }
}

function nodeOn(storage, stateMachine = new List()) {
  const transport = memoryTransport({ network: new MemoryNetwork(), port: 1 });
  const peers = [{ id: 'a', address: 'memory', port: 1 }];
  return new RaftNode({ nodeId: 'a', peers, storage, transport, stateMachine, clock, maxCommandBytes: 8 * 1024 ** 2 });
}

/** A history with one frame for each command after the first, and the index of the last command. */
async function historyOf(commands: readonly string[], isEncrypted = false) {
  const node = nodeOn(memoryStorage());
  await node.start();
  await until(() => node.isLeader);
  await node.apply(commands[0]);
  const plain = node.history({ onSnapshot() {}, isFull: () => false });
  const file = buffer(isEncrypted ? encryptHistory(plain, key) : plain);
  let before = 0;
  for (const command of commands.slice(1)) {
    await after(600);
    before = (await node.apply(command)).index;
  }
  await node.stop();
  return { bytes: await file, before };
}

const restore = (bytes: Buffer, storage, before: number) =>
  RaftNode.restore(decryptBackup(Readable.from([bytes]), [key]), storage, { before, clock });

async function itemsIn(storage): Promise<string[]> {
  const list = new List();
  await using node = nodeOn(storage, list);
  await node.start();
  await until(() => node.isLeader);
  return list.items;
}

describe.each(['plain', 'encrypted'])('a %s history', (kind) => {
  const commands = ['one', 'two', 'three', 'wrong'];

  /** Whether it was restored. A refusal has a code, and leaves the storage empty. */
  async function isRestored(bytes: Buffer, before: number): Promise<boolean> {
    const storage = memoryStorage();
    const error = await restore(bytes, storage, before).then(() => null, RaftError.from);
    if (error === null) expect(await itemsIn(storage)).toEqual(commands.slice(0, -1));
    else {
      expect(['RAFT_STORAGE_CORRUPT', 'RAFT_UNSUPPORTED_VERSION', 'RAFT_INVALID_CONFIG']).toContain(error.code);
      expect(await RaftNode.hasState(storage)).toBe(false);
    }
    return error === null;
  }

  it('that is cut anywhere gives the right moment, or a refusal if it ends before it', async () => {
    const { bytes, before } = await historyOf(commands, kind === 'encrypted');
    let outcomes = '';
    for (let end = 0; end <= bytes.length; end++) outcomes += Number(await isRestored(bytes.subarray(0, end), before));
    expect(outcomes).toMatch(/^0+1{20,}$/);
  });

  it('with a flipped bit in any byte gives the right moment, or a refusal if the damage is before it', async () => {
    const { bytes, before } = await historyOf(commands, kind === 'encrypted');
    let outcomes = '';
    for (let at = 0; at < bytes.length; at++) {
      const flipped = Buffer.from(bytes);
      flipped[at] ^= 1 << (at % 8);
      outcomes += Number(await isRestored(flipped, before));
    }
    expect(outcomes).toMatch(/^0+1{20,}$/);
  });

  it('is intact with the zeros that a power cut leaves at its end', async () => {
    const { bytes, before } = await historyOf(commands, kind === 'encrypted');
    const padded = Readable.from([bytes, Buffer.alloc(4_096)]);
    expect(await RaftNode.verifyBackup(decryptBackup(padded, [key]))).toMatchObject({ index: before });
  });

  it('has a command that is larger than a frame', async () => {
    const large = ['one', 'x'.repeat(3 * 1024 ** 2), 'wrong'];
    const { bytes, before } = await historyOf(large, kind === 'encrypted');
    const storage = memoryStorage();
    await restore(bytes, storage, before);
    expect((await itemsIn(storage)).map(({ length }) => length)).toEqual([3, large[1].length]);
  });
});

it('a restore and its first start can be repeated, whichever write is interrupted', async () => {
  const { bytes, before } = await historyOf(['one', 'two', 'three', 'wrong']);
  let interruptions = 0;
  for (let isInterrupted = true; isInterrupted; interruptions++) {
    const storage = memoryStorage();
    let left = interruptions;
    const isWrite = (name: string | symbol): boolean => ['set', 'delete', 'batch'].includes(String(name));
    const failing = new Proxy(storage, {
      get(target, name) {
        if (typeof target[name] !== 'function') return target[name];
        return (...args) => (isWrite(name) && left-- <= 0 ? Promise.reject(new Error('cut')) : target[name](...args));
      },
    });
    await restore(bytes, failing, before)
      .then(async () => {
        await using node = nodeOn(failing);
        void node.closed.catch(() => {});
        await node.start();
        await until(() => node.isLeader || node.state !== 'running');
      })
      .catch(() => {});
    isInterrupted = left < 0;
    if (!(await RaftNode.hasState(storage))) await restore(bytes, storage, before);
    expect(await itemsIn(storage), `at write ${interruptions}`).toEqual(['one', 'two', 'three']);
  }
  expect(interruptions).toBeGreaterThan(8);
});
