import type { Host } from './model.js';
import type { SimulatedProcess } from './run.js';

/** Counts and traces a node's events. */
export function listen(host: Host, run: SimulatedProcess): void {
  const { world } = host;
  const { node } = run;
  const { coverage, trace } = world;
  node.on('cluster.formed', ({ data }) => {
    if (!run.dead) host.watch.formed(data.members);
  });
  node.on('role.changed', ({ data }) => {
    if (run.dead) return;
    trace.mix(4, host.number, data.term);
    trace.line(host.id, () => `${data.from} → ${data.to} in term ${data.term}: ${data.reason}`);
  });
  node.on('leader.elected', ({ data }) => {
    if (run.dead || data.leaderId !== host.id) return;
    coverage.elections++;
    if (world.lastLeader !== host.id) {
      world.lastLeader = host.id;
      coverage.leaderChanges++;
    }
    trace.line(host.id, () => `is elected in term ${data.term} with ${data.votesReceived} of ${data.votesTotal} votes`);
  });
  node.on('log.truncated', ({ data }) => {
    if (run.dead) return;
    coverage.truncations++;
    host.watch.replaces(run, data.from);
    trace.line(host.id, () => `replaces entries ${data.from}..${data.to}`);
  });
  node.on('log.compacted', () => {
    coverage.compactions++;
  });
  node.on('snapshot.completed', ({ data }) => {
    if (run.dead) return;
    const isCopy = run.machine.persistThrough !== undefined && node.latestSnapshot?.size !== data.bytes;
    coverage[isCopy ? 'stateCopies' : 'snapshotsTaken']++;
    trace.line(host.id, () => `took a ${isCopy ? 'copy' : 'snapshot'} at ${data.index}, ${data.bytes} bytes`);
  });
  node.on('snapshot.restored', ({ data }) => {
    if (run.dead) return;
    coverage.snapshotInstalls++;
    trace.line(host.id, () => `installed a snapshot at ${data.index}`);
  });
  node.on('log.committed', ({ data }) => {
    if (run.dead) return;
    trace.mix(6, host.number, data.to);
    trace.line(host.id, () => `commits ${data.from}..${data.to}`);
  });
  node.on('cluster.updated', ({ data }) => {
    if (run.dead) return;
    coverage.configurations++;
    trace.line(host.id, () => `configuration ${data.index}: ${data.members.join(', ')}`);
  });
  node.on('node.failed', ({ data }) => {
    if (!run.dead && data.nodeId === host.id) host.failed(run, node.failure!);
  });
}
