import type { RaftError } from '@raft/core';
import type { Rng } from '../engine/random.js';
import { checkBackup } from '../invariants/backups.js';
import type { Host } from '../model.js';
import { expectedFailures } from '../workload/expected-failures.js';
import type { FaultKind } from './kind.js';

/** Backups under load, on any node. Their readers are slow, so that newer snapshots replace the one that is being read. */
export const backups: FaultKind = {
  name: 'backups',
  chance: 0.4,
  start({ world, rng, every, victim }) {
    every(Math.min(rng.scaled(20_000, 120_000), world.plan.safetyMs / 4), () => {
      const host = victim(0.3);
      if (host === null || !host.isUp || host.isPaused) return;
      world.touch(host, host.run!);
      void takeBackup(host, rng);
    });
  },
};

async function takeBackup(host: Host, rng: Rng): Promise<void> {
  const { world, id } = host;
  const run = host.run!;
  const committed = world.ledger.lastCommitted;
  const stallMs = rng.chance(0.5) ? rng.scaled(1_000, 30_000) : 0;
  const givesUp = rng.chance(0.15);
  const chunks: Uint8Array[] = [];
  world.trace.line(id, () => 'begins a backup');
  try {
    for await (const chunk of run.node.backup({ timeoutMs: rng.scaled(1_000, 10_000) })) {
      chunks.push(Buffer.from(chunk));
      if (chunks.length > 1) continue;
      const { snapshot } = host.disk.liveLog;
      if (snapshot !== null) run.exported.add(snapshot.index);
      const leftMs = Math.max(0, world.plan.safetyMs - world.now);
      await new Promise<void>((resolve) => host.post(run, Math.min(stallMs, leftMs), resolve));
      if (host.disk.liveLog.snapshot?.index !== snapshot?.index) world.coverage.backupsOvertaken++;
      if (givesUp) return;
    }
  } catch (error) {
    if (!run.dead) checkFailure(host, error as RaftError);
    return;
  }
  if (run.dead) return;
  world.coverage.backups++;
  world.backup = checkBackup(host, Buffer.concat(chunks), committed) ?? world.backup;
}

function checkFailure({ id, run, world, wasHarmed }: Host, { code, message }: RaftError): void {
  world.trace.line(id, () => `its backup fails: ${code}`);
  if (expectedFailures.has(code) || code === 'RAFT_SNAPSHOT_FAILED') return;
  // The storage was closed under the reader, or a fault was injected into it.
  if (run!.state !== 'running' || run!.excused !== null || (wasHarmed && code === 'RAFT_STORAGE_CORRUPT')) return;
  world.violate('backups succeed', `a backup of ${id} failed with ${code} ${message}`);
}
