import type { Clock, RaftError, Storage } from '@raft/core';
import { VirtualClock } from '../clock.js';
import { VirtualStorage } from '../disk/storage.js';
import { Violation } from '../engine/violation.js';
import type { Backup, Host } from '../model.js';
import { SimulatedProcess } from '../run.js';

type Work = (storage: Storage, clock: Clock) => Promise<void>;

/** Terms of one cluster epoch; a recovered cluster begins a later one. */
const termsPerEpoch = 2 ** 32;
const longestMs = 60_000;

/** Restores the backup onto the empty disk of `host`. */
export function* restore(host: Host, { bytes, index }: Backup): Generator<void, void> {
  const { world, id: nodeId, address, rng, random } = host;
  const pieceBytes = rng.pick([13, 1_000, 65_536]);
  async function* pieces(): AsyncGenerator<Uint8Array> {
    for (let at = 0; at < bytes.length; at += pieceBytes) yield bytes.subarray(at, at + pieceBytes);
  }
  const options = { nodeId, address: address.address, port: address.port, random: random.next };
  yield* untilDone(host, async (storage, clock) => {
    // The attempt before the power cut may have been complete.
    if (await world.engine.RaftNode.hasState(storage)) return;
    const result = await world.engine.RaftNode.restore(pieces(), storage, { ...options, clock, alone: true });
    if (result.index !== index) {
      world.violate('recovery reports', `the backup at ${index} is restored at ${result.index}`);
    }
  });
  world.coverage.restores++;
}

/** Makes the storage of `host` that of a cluster of one. */
export function* recover(host: Host): Generator<void, void> {
  const { world, id: nodeId, address, disk, random } = host;
  const options = { nodeId, clusterId: 'simulated', address: address.address, port: address.port, random: random.next };
  yield* untilDone(host, async (storage, clock) => {
    const { lastIndex, lastTerm } = disk.durableLog;
    const before = disk.live.get('i');
    const plan = await world.engine.RaftNode.recoverCluster({ ...options, storage, dryRun: true });
    if (disk.live.get('i') !== before) {
      world.violate('recovery reports', `a dry run has changed the storage of ${nodeId}`);
    }
    for (const report of [plan, await world.engine.RaftNode.recoverCluster({ ...options, storage, clock })]) {
      if (report.lastIndex === lastIndex && report.lastTerm === lastTerm) continue;
      const what = `the log of ${nodeId} ends at ${lastIndex}/${lastTerm}, not ${report.lastIndex}/${report.lastTerm}`;
      world.violate('recovery reports', what);
    }
  });
  world.coverage.recoveries++;
}

/** The power may fail during the first attempt, and always fails right after the last. */
function* untilDone(host: Host, work: Work): Generator<void, void> {
  const { world, rng, disk, id } = host;
  const wasDone = rng.chance(0.4) && (yield* attempt(host, work, rng.scaled(1, 300)));
  if (!wasDone && !(yield* attempt(host, work, longestMs))) {
    throw new Violation('liveness', `the recovery of ${id} does not end`, world.now);
  }
  const { hardState, lastTerm } = disk.durableLog;
  if (hardState.term >= termsPerEpoch && lastTerm === hardState.term) return;
  const what = `after its recovery and a power cut, ${id} is in term ${hardState.term} and its log ends in term ${lastTerm}`;
  throw new Violation('recovery begins an epoch', what, world.now);
}

/** False when the power failed before the work was done. */
function* attempt(host: Host, work: Work, limitMs: number): Generator<void, boolean> {
  const { world, id } = host;
  const run = new SimulatedProcess(0, false);
  const end = world.now + limitMs;
  let isDone = false;
  world.schedule(0, () => {
    work(new VirtualStorage(host, run), new VirtualClock(host, run)).then(
      () => {
        isDone = true;
      },
      (error: RaftError) => world.violate('recovery succeeds', `on ${id}: ${error.code} ${error.message}`),
    );
  });
  while (!isDone && world.now < end) yield* world.runUntil(Math.min(end, world.now + 10));
  run.dead = true;
  host.disk.crash(host.rng);
  if (!isDone) world.coverage.interruptedRecoveries++;
  world.trace.line(id, () => `loses power ${isDone ? 'after' : 'during'} its recovery`);
  return isDone;
}
