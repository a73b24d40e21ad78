import type { Host } from '../model.js';
import type { SimulatedProcess } from '../run.js';

/** Faults under which a node may notice the end of its lease too late. */
const delaying: readonly string[] = ['clocks', 'late-timers', 'slow-nodes'];

/** Runs an `onLeadership` task on the node, and checks that such tasks are mutually exclusive. */
export function startLeaderTask(host: Host, run: SimulatedProcess): void {
  const { world, id } = host;
  // A task makes its leader ask for a lease, and the followers then ignore hints.
  if (world.plan.faults.includes('hints') && host.number % 3 !== 0) return;
  const isTimely = !delaying.some((name) => world.plan.faults.includes(name));
  const isSticky = (world.plan.tuningOf(host.number).leaderStickinessMs ?? 0) > 0;
  run.node.onLeadership(({ signal }) => {
    const { onDuty } = world;
    if (!run.dead) {
      const isOther = onDuty !== null && !onDuty.run.dead && !onDuty.signal.aborted;
      // Without stickiness, a new leader waits for the length of its own lease, so the guarantee assumes that none is longer.
      const waitsEnough = isSticky || run.timingFactor >= (onDuty?.run.timingFactor ?? 0);
      if (isTimely && waitsEnough && isOther && !onDuty.host.isBehind) {
        world.violate('one on duty', `${onDuty.host.id} and ${id} run the leader task at the same time`);
      }
      world.onDuty = { host, run, signal };
      world.coverage.duties++;
    }
    return new Promise((resolve) => signal.addEventListener('abort', () => resolve(), { once: true }));
  });
}
