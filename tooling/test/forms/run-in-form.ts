import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { RaftError, type RaftNode } from '@raft/core';
import { beforeEach, describe, vi } from 'vitest';
import { repeatableFiles } from '../../scripts/lib/test-files.mjs';
import { root } from '../../scripts/lib/workspace.mjs';
import { type Access, useForm } from '../../vitest/forms.ts';
import { hasAllRounds } from '../../vitest/rounds.ts';
import { clock, whileTimeStands } from '../../vitest/virtual-clock.ts';
import { type Carrier, carriers, remoteClient } from './carriers.ts';
import { counted, countFramesInFlight } from './in-flight.ts';

/**
 * Runs the tests of kv and coordination that use a `KvCluster` again, with the real client, server and carrier between each
 * `KvClient` and its node. A sample divides the files among the carriers, so that it still has every test and every carrier.
 */
export function runInForm(form: keyof typeof carriers): void {
  countFramesInFlight();
  useForm(() => accessThrough(carriers[form]));
  beforeEach(useVirtualTimers);
  const forms = Object.keys(carriers);
  const files = ['kv', 'coordination']
    .flatMap(clusterTestsOf)
    .filter((_, i) => hasAllRounds || forms[i % forms.length] === form);
  for (const file of files) describe(file, () => import(join(root, file)));
}

function clusterTestsOf(name: string): string[] {
  const folder = `packages/${name}/test`;
  const usesCluster = (file: string): boolean => {
    const text = readFileSync(file, 'utf8');
    const helpers = [...text.matchAll(/from '(\.[\w./-]+)\.[jt]s'/g)]
      .map(([, helper]) => join(dirname(file), `${helper}.ts`))
      .filter((helper) => helper.startsWith(join(root, folder)));
    return /import .*\bKvCluster\b/.test(text) || helpers.some(usesCluster);
  };
  return repeatableFiles.filter((file) => file.startsWith(`${folder}/`) && usesCluster(join(root, file))).sort();
}

/** A new connection learns of its node's start by pings. Then intervals end, because a virtual day would have 86,400 pings. */
const pingsForMs = 5_000;

/** The deadlines and pauses of client and server pass in the nodes' time. */
function useVirtualTimers(): void {
  const set = (callback, delayMs = 0, ...args) => {
    const fire = Object.assign(() => callback(...args), { isUnref: false });
    const setUnref = (isUnref: boolean) => () => {
      fire.isUnref = isUnref;
      return timer;
    };
    const timer = { ...clock.setTimer(fire, Math.max(1, delayMs)), ref: setUnref(false), unref: setUnref(true) };
    return timer;
  };
  const repeat = (callback, periodMs) => {
    const until = clock.now() + pingsForMs;
    let timer = set(function tick() {
      if (clock.now() + periodMs <= until) timer = set(tick, periodMs).unref();
      callback();
    }, periodMs).unref();
    const interval = { cancel: () => timer.cancel(), ref: () => interval, unref: () => interval };
    if (periodMs > pingsForMs) timer.cancel();
    return interval;
  };
  // By this property, `systemClock` knows a fake timer function and its time.
  const time = {
    get now() {
      return clock.now();
    },
  };
  vi.stubGlobal('setTimeout', Object.assign(set, { clock: time }));
  vi.stubGlobal('setInterval', repeat);
  for (const name of ['clearTimeout', 'clearInterval']) vi.stubGlobal(name, (timer) => timer?.cancel?.());
  vi.stubGlobal('performance', { now: () => clock.now() });
}

/** Each node stands for a process that has joined, so its client ends with it, as in `joinCluster`. */
function accessThrough(carrier: Carrier): Access {
  const dials = new Map();
  const clients = new Map();
  const following = [];
  const stopped = () => new RaftError('RAFT_STOPPED', 'the process has left the cluster');

  return {
    async started(node: RaftNode) {
      const server = await whileTimeStands(carrier.serve(node));
      dials.set(node.nodeId, server.dial);
      const { client, connected } = carrier.client(counted(server.dial));
      clients.set(node, client);
      await whileTimeStands(connected);
      const stop = node.stop.bind(node);
      let isClosed = false;
      node.stop = async ({ graceful = true, ...limits } = {}) => {
        if (graceful) await client.close(limits);
        else client.fail(stopped());
        if (!isClosed) server.close();
        isClosed = true;
        return stop({ graceful, ...limits });
      };
    },
    connection: (node) => clients.get(node),
    following(id) {
      const dial = counted((...args) => dials.get(id)(...args));
      following.push(remoteClient(dial, { followRestores: true }).client);
      return following.at(-1);
    },
    close() {
      for (const client of [...following, ...clients.values()]) client.fail(stopped());
    },
  };
}
