import type { Host } from '../model.js';
import type { Run } from '../run.js';

/** Faults under which a node may hear too late that its lease has ended. */
const delaying: readonly string[] = ['clocks', 'late-timers', 'slow-nodes'];

/** Has the leader do something for as long as it may: two nodes never do it at the same time. */
export function giveDuty(host: Host, run: Run): void {
  const { world, id } = host;
  const isTimely = !delaying.some((name) => world.plan.faults.includes(name));
  run.node.onLeadership(({ signal }) => {
    const { onDuty } = world;
    if (!run.dead) {
      const isOther = onDuty !== null && !onDuty.run.dead && !onDuty.signal.aborted;
      if (isTimely && isOther && !onDuty.host.isBehind)
        world.violate('one on duty', `${onDuty.host.id} and ${id} both do what only one shall do`);
      world.onDuty = { host, run, signal };
      world.coverage.duties++;
    }
    return new Promise((resolve) => signal.addEventListener('abort', () => resolve(), { once: true }));
  });
}
