import { text } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import { CommandRejected, MemoryNetwork, memoryStorage, memoryTransport, RaftNode } from '@raft/core';
import { createTestCluster } from '@raft/node/testing';
import { expect, it, onTestFinished, vi } from 'vitest';
import { newFolder } from '../../../../tooling/vitest/folders.ts';
import { recordingLogger } from '../../../../tooling/vitest/recording-logger.ts';
import { joinCluster } from '../../src/index.ts';
import { HostedMachine } from '../../src/machines/hosted-machine.ts';
import { MapWithMachines } from '../../src/machines/map-with-machines.ts';

class Sum {
  total = 0;
  apply({ command }) {
    this.total += command;
    return this.total;
  }
  query() {
    return this.total;
  }
  async *snapshot() {
    yield Buffer.from(String(this.total));
  }
  async restore(bytes) {
    this.total = Number(await text(bytes));
  }
}

const join = (dir, sum) => joinCluster({ dir, thread: false, machines: { sum }, logger: recordingLogger([]) });

/** Runs a member that adds 40 beside the map, and returns the total. */
async function totalAfter(dir, sum) {
  await using member = await join(dir, sum);
  return (await member.machines.sum.apply(40)).value;
}

it.each([
  ['command', (sum) => sum.apply(1, { timeoutMs: 1_000 })],
  ['read', (sum) => sum.read(null, { timeoutMs: 1_000 })],
])('an instance that another member has used stops the member at a %s, unless a snapshot resets it', async (_, use) => {
  const dir = newFolder();
  const sum = new Sum();
  expect([await totalAfter(dir, sum), await totalAfter(dir, sum)]).toEqual([40, 80]);
  const member = await join(newFolder(), sum);
  const closed = expect(member.closed).rejects.toThrow(
    /^another node has already used this instance of the state machine 'sum'/,
  );
  await expect(use(member.machines.sum)).rejects.toThrow();
  await closed;
  expect(sum.total).toBe(80);
});

it('a restore beside the map fails the start if it still reads after it has resolved', async () => {
  class Early extends Sum {
    restore(bytes) {
      void super.restore(bytes);
    }
  }
  const dir = newFolder();
  await totalAfter(dir, Early);
  await expect(join(dir, Early)).rejects.toThrow(/'sum' resolved while it was still reading/);
  expect(await totalAfter(dir, Sum)).toBe(80);
});

it.each([
  ['digest', { digest: async () => 1 }],
  ['nextWakeTime', { nextWakeTime: async () => 1, onWake() {} }],
])('an asynchronous %s beside the map fails the start', async (name, methods) => {
  const joined = join(newFolder(), Object.assign(new Sum(), methods));
  await expect(joined).rejects.toThrow(new RegExp(`${name}\\(\\).*'sum'.*a promise`));
});

it.each([
  ['has no type', { commandTypes: ['add'] }, {}, 'it has no type'],
  ['is null', { commandTypes: ['add'] }, null, 'it has no type'],
  ['has a Date', {}, { at: new Date(0) }, 'command.at is a Date'],
  ['has a Buffer', {}, [Buffer.from('a')], 'command[0] is a Buffer'],
  ['meets an asynchronous validate', { validate: async () => false }, 1, 'validate() must be synchronous'],
])('a command beside the map that %s is rejected before the log', async (_, methods, command, message) => {
  const sum = Object.assign(new Sum(), methods);
  await using member = await join(newFolder(), sum);
  const invalid = { code: 'RAFT_INVALID_COMMAND', message: expect.stringContaining(message) };
  await expect(member.machines.sum.apply(command)).rejects.toMatchObject(invalid);
  expect(sum.total).toBe(0);
});

it.each([
  ['Set', new Set([1])],
  ['Date', new Date(0)],
])('a result beside the map that has a %s is an error which says that the command was applied', async (type, at) => {
  await using member = await join(newFolder(), Object.assign(new Sum(), { apply: () => ({ at }) }));
  await expect(member.machines.sum.apply(1)).rejects.toThrow(new RegExp(`was applied as entry.*\\.at is a ${type}`));
});

it('a test cluster reports a result or a reason that JSON would change, as a real member does', async () => {
  const apply = ({ command }) => {
    if (command === 'reject') throw new CommandRejected('taken', { row: 1, seats: new Set([1]) });
    return { at: new Date(0) };
  };
  await using cluster = await createTestCluster({ machines: { sum: Object.assign(new Sum(), { apply }) } });
  await expect(cluster.machines.sum.apply(1)).rejects.toThrow(/was applied as entry.*\.at is a Date/);
  expect((await cluster.machines.sum.apply('reject').catch((error) => error)).details.reason).toEqual({ row: 1 });
});

it('a result beside the map that has a Date keeps its bytes, which members and replays compare', () => {
  const stateMachine = Object.assign(new Sum(), { apply: () => new Date(0) });
  const hosted = new HostedMachine('sum', { stateMachine }, () => {});
  hosted.version = 1;
  expect(hosted.apply(btoa('1'), {})).toEqual({ data: btoa('"1970-01-01T00:00:00.000Z"') });
});

it('commands wait while the live state of a class beside the map is read', async () => {
  const totals = [];
  class Live extends Sum {
    async *snapshot() {
      totals.push(this.total);
      await sleep(100);
      totals.push(this.total);
      yield* super.snapshot();
    }
  }
  const stateMachine = new MapWithMachines({ sum: { stateMachine: new Live() } });
  const network = new MemoryNetwork();
  const node = new RaftNode({
    nodeId: 'a',
    peers: [{ id: 'a', address: 'memory', port: 1 }],
    storage: memoryStorage(),
    transport: memoryTransport({ network, port: 1 }),
    stateMachine,
  });
  await node.start();
  onTestFinished(() => node.stop({ graceful: false }));
  const add = () => node.apply({ type: 'machine', name: 'sum', data: btoa('1') });
  await vi.waitFor(add, 10_000);
  const taken = node.snapshot();
  await vi.waitFor(() => expect(totals).not.toEqual([]), { interval: 1 });
  await Promise.all([taken, add()]);
  expect(totals).toEqual([1, 1]);
});

it('a snapshot that fails beside the map closes the streams of the other state machines', async () => {
  let isClosed = false;
  const open = Object.assign(new Sum(), {
    concurrentSnapshot: true,
    async *snapshot() {
      try {
        yield Buffer.from('0');
      } finally {
        isClosed = true;
      }
    },
  });
  const broken = Object.assign(new Sum(), {
    async *snapshot() {
      yield Buffer.from('0');
      throw new Error('a bug');
    },
  });
  const machine = new MapWithMachines({ a: { stateMachine: open }, b: { stateMachine: broken } });
  await machine.raftHooks.parts.raise({ a: 1, b: 1 }, {});
  await expect(machine.snapshot()).rejects.toThrow('a bug');
  await vi.waitFor(() => expect(isClosed).toBe(true));
});

it('the error of a state machine beside the map names that state machine', async () => {
  class Broken extends Sum {
    apply() {
      throw new TypeError('a bug');
    }
  }
  const machines = { sum: Sum, broken: Broken };
  const member = await joinCluster({ dir: newFolder(), thread: false, machines, logger: recordingLogger([]) });
  const closed = expect(member.closed).rejects.toThrow(
    /apply\(\) of the state machine failed on entry \d+, in 'broken': a bug/,
  );
  await member.machines.sum.apply(1);
  await member.machines.broken.apply(1, { timeoutMs: 2_000 }).catch(() => {});
  await closed;
});
