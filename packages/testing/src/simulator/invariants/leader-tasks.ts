import type { Host } from '../model.js';
import type { Run } from '../run.js';

/** Faults under which a node may notice the end of its lease too late. */
const delaying: readonly string[] = ['clocks', 'late-timers', 'slow-nodes'];

/** Runs an `onLeadership` task on the node, and checks that such tasks are mutually exclusive. */
export function startLeaderTask(host: Host, run: Run): void {
  const { world, id } = host;
  const isTimely = !delaying.some((name) => world.plan.faults.includes(name));
  run.node.onLeadership(({ signal }) => {
    const { onDuty } = world;
    if (!run.dead) {
      const isOther = onDuty !== null && !onDuty.run.dead && !onDuty.signal.aborted;
      if (isTimely && isOther && !onDuty.host.isBehind)
        world.violate('one on duty', `${onDuty.host.id} and ${id} run the leader task at the same time`);
      world.onDuty = { host, run, signal };
      world.coverage.duties++;
    }
    return new Promise((resolve) => signal.addEventListener('abort', () => resolve(), { once: true }));
  });
}
