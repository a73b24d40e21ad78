import { onTestFinished } from 'vitest';
import { localClient } from '../../../packages/client/src/carrier.ts';
import { MapWithMachines } from '../../../packages/node/src/machines/map-with-machines.ts';
import { range } from '../../vitest/lists.ts';
import { after, block, dropTimers } from '../../vitest/virtual-clock.ts';
import { VirtualCluster } from '../../write-path/cluster.mjs';
import { clock } from './time.ts';

/** A command for the state machine beside the map. */
export const besideMap = (command) => ({ type: 'machine', name: 'slow', data: btoa(JSON.stringify(command)) });

/**
 * A `VirtualCluster` of which `a` is the leader. Each command and query takes its `ms`. The nodes share an event loop, so a
 * synchronous state machine takes its time only on `a`.
 */
export async function startWorld({
  ids = 'abc',
  delayMs = 0.3,
  syncMs = 2,
  isSynchronous = false,
  hasMap = false,
  machine: methods = {},
  ...tuning
} = {}) {
  function optionsOf(_id, ledgerMachine) {
    const machine = {
      ...ledgerMachine,
      ...methods,
      query: (query) => block(query?.ms ?? 0),
      async restore() {
        throw new Error('no member should need a snapshot');
      },
    };
    return { stateMachine: hasMap ? new MapWithMachines({ slow: { stateMachine: machine } }) : machine, ...tuning };
  }
  const world = new VirtualCluster({ clock, ids: [...ids], delayMs, optionsOf });
  world.syncMs = syncMs;
  // Commands and syncs take exactly their time, without the offset that `clock` gives the nodes' timers.
  world.after = after;
  if (isSynchronous) world.spend = (id, ms) => block(id === 'a' ? ms : 0);
  const clients = [];

  /** A client of one node, as `joinCluster` has. */
  async function connect(id: string, limits = {}) {
    const { client, connected } = localClient(
      id,
      (_url, _settings, events) => world.dial(id, events),
      undefined,
      limits,
    );
    clients.push(client);
    await connected;
    return client;
  }

  onTestFinished(async () => {
    await Promise.all(clients.map((client) => client.close({ timeoutMs: 1 })));
    await world.stopAll();
    dropTimers();
  });
  await world.startAll();
  return Object.assign(world, { connect });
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
