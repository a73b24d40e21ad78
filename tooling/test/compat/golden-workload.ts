import { execFileSync } from 'node:child_process';
import { cpSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { systemClock } from '@raft/core';
import { afterAll, beforeAll, onTestFinished } from 'vitest';
import { loaderOf } from '../../compat/checkout.mjs';
import { releasesFolder, unpackPinned } from '../../compat/releases.mjs';
import { goldenNode } from '../../compat/stores.mjs';
import { workloadStorage, workloads } from '../../compat/workloads/index.mjs';
import type { ExpectedWorkload } from '../../compat/workloads/write.mjs';
import { root } from '../../scripts/lib/workspace.mjs';

export const load = loaderOf(root, 'src');

/** The names of the workloads that a release has run. */
export function workloadsOf(release: string): string[] {
  const paths = execFileSync('tar', ['-tzf', join(releasesFolder, release, 'workloads.tar.gz')], { encoding: 'utf8' });
  return Object.keys(workloads).filter((name) => paths.includes(`${name}/expected.json`));
}

/** Unpacks a release's workloads for the tests of a `describe`. Each test gets a copy of its own. */
export function goldenWorkloads(release: string) {
  let unpacked: string;
  beforeAll(async () => {
    unpacked = mkdtempSync(join(tmpdir(), 'raft-workloads-'));
    await unpackPinned(release, 'workloads.tar.gz', unpacked);
  });
  afterAll(() => rmSync(unpacked, { recursive: true, force: true }));

  /** A recording has megabytes, and tests only read it. */
  const recordings = new Map<string, ExpectedWorkload>();
  afterAll(() => recordings.clear());

  function expectedOf(name: string): ExpectedWorkload {
    if (!recordings.has(name)) {
      recordings.set(name, JSON.parse(readFileSync(join(unpacked, name, 'expected.json'), 'utf8')));
    }
    return recordings.get(name)!;
  }

  function copy(name: string) {
    const folder = mkdtempSync(join(unpacked, 'copy-'));
    cpSync(join(unpacked, name), folder, { recursive: true, filter: (path) => !path.endsWith('expected.json') });
    return { folder, expected: expectedOf(name), storage: () => workloadStorage(load, folder) };
  }

  /** Starts today's code on the store. `skip` lets time pass at once. `prepare` gets the state machine first. */
  async function start(
    name: string,
    { storage, expected } = copy(name),
    time = systemClock,
    prepare = (_machine) => {},
  ) {
    let skipped = 0;
    let waited = 0;
    // The date continues from the last entry, so that the age of the archive does not count as downtime.
    const ageMs = time.wallNow() - expected.calls.at(-1)!.entry.wallTime;
    const clock = {
      ...systemClock,
      now: () => time.now() + waited + skipped,
      wallNow: () => time.wallNow() - ageMs + skipped,
    };
    const machine = await workloads[name]!.machine(load);
    prepare(machine.stateMachine);
    const patient = { diskStallTimeoutMs: 3_600_000, loopStallTimeoutMs: 3_600_000 };
    const node = await goldenNode(load, await storage(), { ...machine, ...patient, clock });
    onTestFinished(() => node.stop());
    await node.start();
    // A node whose first write is still pending campaigns a heartbeat later, so a stopped `time` must move until then.
    // The cluster's time does not advance without a leader.
    while (node.state === 'running' && node.role === 'follower') {
      waited += 10;
      await setTimeout(1);
    }
    await node.barrier();
    const skip = async (ms: number): Promise<void> => {
      skipped += ms;
      await node.barrier();
    };
    return { node, expected, skip };
  }

  return { copy, expectedOf, start };
}
