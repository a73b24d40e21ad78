import { ClientServer } from '@raft/client-server';
import { memoryStorage, RaftNode } from '@raft/core';
import { onTestFinished } from 'vitest';
import { localClient } from '../../../packages/client/src/carrier.ts';
import { MapWithMachines } from '../../../packages/node/src/machines/map-with-machines.ts';
import { seededRandom } from '../../vitest/random.ts';
import { after, block, dropTimers } from '../../vitest/virtual-clock.ts';
import { clock } from './time.ts';

export const range = (length: number) => Array.from({ length }, (_, i) => i);

/** Each command and query takes its `ms`. The numbers `n` of the commands are recorded. */
function machineOf(applied: number[], spend: (ms: number) => Promise<void> | void) {
  return {
    apply({ command: { ms = 0, n } }) {
      if (n !== undefined) applied.push(n);
      return ms > 0 ? spend(ms) : undefined;
    },
    query: (query) => block(query?.ms ?? 0),
    async *snapshot() {
      yield Buffer.from(JSON.stringify(applied));
    },
    async restore() {
      throw new Error('no member should need a snapshot');
    },
  };
}

/** A command for the state machine beside the map. */
export const besideMap = (command) => ({ type: 'machine', name: 'slow', data: btoa(JSON.stringify(command)) });

/**
 * Nodes of which `a` is the leader. They share an event loop, so a synchronous state machine takes its time only on `a`.
 */
export async function startWorld({
  ids = 'abc',
  delayMs = 0.3,
  syncMs = 2,
  isSynchronous = false,
  hasMap = false,
  ...tuning
} = {}) {
  const contexts = {};
  const clients = [];
  const address = (id) => ({ id, address: 'memory', port: id.charCodeAt(0) });
  const world = { nodes: {}, applied: {}, syncMs, syncs: 0, slowness: {}, connect, add };

  function add(id: string, peers = [...ids].map(address)) {
    const storage = memoryStorage();
    const batch = storage.batch.bind(storage);
    storage.batch = async (operations, options) => {
      await batch(operations, options);
      if (id === 'a') world.syncs++;
      if (options?.sync) await after(world.syncMs);
    };
    const transport = {
      start: async (context) => void Object.assign(contexts, { [id]: context }),
      stop: async () => void delete contexts[id],
      addPeer() {},
      removePeer() {},
      address: () => address(id),
      send(to, message) {
        const sender = { id, incarnation: contexts[id]?.identity.incarnation };
        clock.setTimer(() => contexts[to]?.onMessage(sender, message), delayMs);
      },
    };
    world.applied[id] = [];
    const machine = machineOf(
      world.applied[id],
      isSynchronous ? (ms) => block(id === 'a' ? ms : 0) : (ms) => after(ms * (world.slowness[id] ?? 1)),
    );
    const stateMachine = hasMap ? new MapWithMachines({ slow: { stateMachine: machine } }) : machine;
    const random = seededRandom(id.charCodeAt(0));
    world.nodes[id] = new RaftNode({ nodeId: id, peers, stateMachine, storage, transport, clock, random, ...tuning });
    return world.nodes[id].start();
  }

  /** A client of one node, as `joinCluster` has. */
  async function connect(id: string, limits = {}) {
    const soon = (callback) => void clock.setTimer(callback, 0.05);
    const dial = (_url, _settings, events) => {
      const respond = (frame, sent) =>
        soon(() => {
          wire.bytesRead += frame.length;
          events.frame(frame);
          sent();
        });
      const carrier = { send: respond, pause() {}, resume() {}, close() {}, terminate() {} };
      const connection = new ClientServer(world.nodes[id], {}).accept(carrier, { carriesBytes: true });
      const send = (frame) => soon(() => connection.receive(frame));
      const wire = { bytesRead: 0, send, sendBytes: send, terminate() {} };
      return wire;
    };
    const { client, connected } = localClient(id, dial, undefined, limits);
    clients.push(client);
    await connected;
    return client;
  }

  onTestFinished(async () => {
    await Promise.all(clients.map((client) => client.close({ timeoutMs: 1 })));
    await Promise.all(Object.values(world.nodes).map((node) => node.stop({ graceful: false })));
    dropTimers();
  });
  await Promise.all([...ids].map((id) => add(id)));
  await after(4_000);
  await world.nodes.a.transferLeadership('a');
  await after(1_000);
  return world;
}

/** How a call ended: `ok`, `unknown` if it may have been applied, or its code. */
export async function outcomeOf(call: Promise<unknown>) {
  const startedAt = clock.now();
  const error = await call.then(
    () => undefined,
    (reason) => reason,
  );
  const code = error?.indeterminate ? 'unknown' : (error?.code ?? 'ok');
  return { code, error, ms: clock.now() - startedAt };
}

/** Calls at a fixed rate per second, without waiting for results. Resolves when all are made, with a promise for each. */
export async function send(seconds: number, rate: number, call: (i: number) => Promise<unknown>) {
  const startedAt = clock.now();
  const outcomes = [];
  while (outcomes.length < seconds * rate) {
    await after(20);
    const due = Math.min(seconds, (clock.now() - startedAt) / 1_000) * rate;
    while (outcomes.length < due) outcomes.push(outcomeOf(call(outcomes.length)));
  }
  return outcomes;
}

export const steady = async (...load: Parameters<typeof send>) => Promise.all(await send(...load));

export const atOnce = (count: number, call) => Promise.all(range(count).map((i) => outcomeOf(call(i))));

/** Callers that each wait for a result before their next call. */
export async function closedLoop(callers: number, seconds: number, call: (caller: number) => Promise<unknown>) {
  const endsAt = clock.now() + 1_000 * seconds;
  const outcomes = [];
  const run = async (caller) => {
    while (clock.now() < endsAt) outcomes.push(await outcomeOf(call(caller)));
  };
  await Promise.all(range(callers).map(run));
  return outcomes;
}

export function counted(outcomes) {
  const counts = {};
  for (const { code } of outcomes) counts[code] = (counts[code] ?? 0) + 1;
  return counts;
}

export const slowestMs = (outcomes) => Math.max(...outcomes.map(({ ms }) => ms));
