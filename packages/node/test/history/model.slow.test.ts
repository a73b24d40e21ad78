import { appendFileSync, createReadStream, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { MemoryNetwork, memoryStorage, memoryTransport, RaftNode } from '@raft/core';
import { HistoryFiles } from '@raft/core/storage';
import { KvClient } from '@raft/kv';
import { decryptBackup } from '@raft/security';
import { encryptHistory } from '@raft/security/internal';
import { defineStateMachine } from '@raft/state-machine';
import { expect, it } from 'vitest';
import { newFolder } from '../../../../tooling/vitest/folders.ts';
import { drawBelow, seededRandom } from '../../../../tooling/vitest/random.ts';
import { rounds } from '../../../../tooling/vitest/rounds.ts';
import { after, clock, until } from '../../../../tooling/vitest/virtual-clock.ts';
import { openBackup } from '../../src/index.js';
import { machineClients } from '../../src/machines/client.js';
import { MapWithMachines } from '../../src/machines/map-with-machines.js';

const ids = ['a', 'b', 'c'];

/** `noted` has the indexes of the timers and of the migration, which no caller sees. */
const ledgerOf = (version: number) =>
  defineStateMachine({
    version,
    initial: { total: 0, noted: [] },
    ...(version > 1 && {
      migrate: {
        2(state, { index }) {
          state.total *= 10;
          state.noted.push({ index, type: 'migrate' });
        },
      },
    }),
    commands: {
      add(state, n, entry, tx) {
        if (n % 7 === 0) throw new Error('rejected');
        state.total += n * entry.version;
        tx.add({ type: 'set', key: 'last', value: n });
        tx.after(n * 20, 'bonus', n);
      },
      bonus(state, n, { index }, tx) {
        state.total += 1_000 * n;
        state.noted.push({ index, type: 'bonus', n });
        tx.add({ type: 'increment', key: 'bonuses' });
      },
    },
    queries: { state: (state) => state },
  });

/** The state before the entry `before`, from what the callers saw. */
function modelOf(events, before: number) {
  const map = {};
  let total = 0;
  let version = 1;
  for (const { type, key, n } of events.filter(({ index }) => index < before)) {
    if (type === 'set') map[key] = n;
    if (type === 'delete') delete map[key];
    if (type === 'migrate') [total, version] = [total * 10, 2];
    if (type === 'add') [total, map.last] = [total + n * version, n];
    if (type === 'bonus') [total, map.bonuses] = [total + 1_000 * n, (map.bonuses ?? 0) + 1];
  }
  return { map, total };
}

async function stateOf({ kv, machines }) {
  const entries = await Array.fromAsync(kv.scan({ prefix: '' }), ({ key, value }) => [key, value]);
  return { map: Object.fromEntries(entries), total: (await machines.ledger.read('state')).value.total };
}

/** Three members in virtual time. With a directory, each writes its history into a folder of that name. */
class Cluster {
  readonly network = new MemoryNetwork();
  readonly storages = new Map(ids.map((id) => [id, memoryStorage()]));
  readonly members = new Map();
  version = 1;
  #files = 0;

  constructor(
    readonly random: () => number,
    readonly directory?: string,
    readonly keys: string[] = [],
  ) {}

  async start(id: string): Promise<void> {
    const made = ledgerOf(this.version);
    const node = new RaftNode({
      nodeId: id,
      peers: ids.map((peer) => ({ id: peer, address: 'memory', port: peer.charCodeAt(0) })),
      stateMachine: new MapWithMachines({ ledger: made.create() }),
      storage: this.storages.get(id),
      transport: memoryTransport({ network: this.network, port: id.charCodeAt(0) }),
      clock,
      random: this.random,
      trailingLogs: 5,
      heartbeatIntervalMs: 50,
      electionTimeoutMinMs: 200,
      electionTimeoutMaxMs: 400,
    });
    await node.start();
    const machines = machineClients(node, { machines: { ledger: { made } } });
    const member = { node, machines, kv: new KvClient(node, { clock }), isKilled: false };
    this.members.set(id, member);
    if (this.directory !== undefined) member.writing = this.#write(id, member);
  }

  async #write(id: string, member): Promise<void> {
    while (member.node.state === 'running') {
      const file = join(this.directory, `${id}-${this.#files++}.history`);
      const plain = member.node.history({ onSnapshot() {}, isFull: (_, bytes) => bytes > 6_000 });
      for await (const chunk of this.keys.length > 0 ? encryptHistory(plain, this.keys[0]) : plain) {
        if (!member.isKilled) appendFileSync(file, chunk);
      }
    }
  }

  async stop(id: string, graceful: boolean): Promise<void> {
    const member = this.members.get(id);
    this.members.delete(id);
    member.isKilled = !graceful;
    await member.node.stop({ graceful });
    await member.writing;
  }

  /** Waits for a leader that every running member knows, and returns it. */
  async leader() {
    const nodes = [...this.members.values()].map(({ node }) => node);
    await until(() => nodes.every(({ leader }) => this.members.get(leader)?.node.isLeader));
    return this.members.get(nodes[0].leader);
  }
}

/** Runs random commands and faults, and returns the commands that took effect, in the order of the log. */
async function live(cluster: Cluster) {
  const draw = (below: number): number => drawBelow(cluster.random, below);
  const events = [];
  const command = async ({ kv, machines }): Promise<void> => {
    const [type, key, n] = [['set', 'set', 'delete', 'add'][draw(4)], `key/${draw(8)}`, 1 + draw(99)];
    if (type === 'add' && n % 7 === 0) return expect(machines.ledger.apply('add', n)).rejects.toThrow('rejected');
    const step = type === 'set' ? { type, key, value: n } : { type, key };
    const { index } = await (type === 'add' ? machines.ledger.apply('add', n) : kv.txn({ then: [step] }));
    events.push({ index, type, key, n });
  };
  const burst = async (): Promise<void> => {
    await cluster.leader();
    const members = [...cluster.members.values()];
    await Promise.all(Array.from({ length: 1 + draw(12) }, () => command(members[draw(members.length)])));
    await after(draw(4) === 0 ? 1_500 : draw(300));
  };
  await Promise.all(ids.map((id) => cluster.start(id)));
  await (await cluster.leader()).machines.ledger
    .apply('add', 1)
    .then(({ index }) => events.push({ index, type: 'add', n: 1 }));
  const deployAt = 3 + draw(12);
  for (let step = 0; step < 20; step++) {
    await burst();
    const id = ids[draw(3)];
    const fault = step === deployAt ? 'deploy' : ['snapshot', 'transfer', 'stop', 'kill'][draw(4)];
    if (fault === 'snapshot') await cluster.members.get(id).node.snapshot();
    else if (fault === 'transfer') await (await cluster.leader()).node.transferLeadership();
    else {
      if (fault === 'deploy') cluster.version = 2;
      for (const one of fault === 'deploy' ? ids : [id]) {
        await cluster.stop(one, fault !== 'kill');
        for (let bursts = draw(3); bursts > 0; bursts--) await burst();
        await cluster.start(one);
        await cluster.leader();
        await cluster.members.get(one).node.catchUp();
      }
    }
  }
  await after(3_000);
  const { noted } = (await (await cluster.leader()).machines.ledger.read('state')).value;
  await Promise.all(ids.map((id) => cluster.stop(id, false)));
  return [...events, ...noted].sort((a, b) => a.index - b.index);
}

const seeds = Array.from({ length: rounds(6) }, (_, seed) => [seed, seed % 2 === 0 ? 'plain' : 'encrypted'] as const);

it.each(seeds)('random moments of the life %i (%s) are those of a model', { timeout: 120_000 }, async (seed, kind) => {
  const random = seededRandom(seed);
  const directory = newFolder();
  const keys = kind === 'plain' ? [] : ['ab'.repeat(32)];
  const events = await live(new Cluster(random, directory, keys));
  expect(new Set(events.map(({ type }) => type))).toEqual(new Set(['set', 'delete', 'add', 'bonus', 'migrate']));
  const moment = (): number => events[1 + drawBelow(random, events.length - 1)].index + drawBelow(random, 2);
  const migration = events.find(({ type }) => type === 'migrate').index;
  for (const before of [migration, migration + 1, ...Array.from({ length: 10 }, moment)]) {
    const past = await openBackup(directory, { before, keys, machines: { ledger: ledgerOf(2) } });
    expect(await stateOf(past), `before ${before}`).toEqual(modelOf(events, before));
  }

  // Each member restores from its own files, unless they lack that moment.
  const before = moment();
  const restored = new Cluster(random);
  restored.version = before > migration ? 2 : 1;
  const read = (file: string) => decryptBackup(createReadStream(file), keys);
  for (const id of ids) {
    const own = await HistoryFiles.open(directory, (file) =>
      file.includes(`${id}-`, directory.length) ? read(file) : Readable.from([]),
    );
    const { path } = await own.find(before).catch(async () => (await HistoryFiles.open(directory, read)).find(before));
    const bytes = decryptBackup(Readable.from([readFileSync(path)]), keys);
    await RaftNode.restore(bytes, restored.storages.get(id), { before, nodeId: id, clock });
  }
  await Promise.all(ids.map((id) => restored.start(id)));
  await until(() => [...restored.members.values()].every(({ node }) => node.clusterInfo().clusterSize === 3));
  await after(3_000);
  // The timers that were pending have now run, each once.
  const earlier = events.filter(({ index }) => index < before);
  const sumOf = (type: string): number => earlier.reduce((sum, one) => sum + (one.type === type ? one.n : 0), 0);
  const { map, total } = modelOf(events, before);
  for (const member of restored.members.values()) {
    expect(await stateOf(member)).toEqual({
      map: { ...map, bonuses: earlier.filter(({ type }) => type === 'add').length },
      total: total + 1_000 * (sumOf('add') - sumOf('bonus')),
    });
  }
  await Promise.all(ids.map((id) => restored.stop(id, false)));
});
