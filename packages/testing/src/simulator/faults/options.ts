import type { Host } from '../model.js';
import type { FaultKind } from './kind.js';

/** Changes the timing options of one running node, or of all. */
export const retimings: FaultKind = {
  name: 'retimings',
  chance: 0.25,
  start({ world, rng, every, victim }) {
    every(rng.scaled(5_000, 60_000), () => {
      const factor = rng.pick([0.5, 0.7, 1, 1.5]);
      const host = victim(0.3);
      const hosts = rng.chance(0.4) ? world.hosts : host === null ? [] : [host];
      for (const one of hosts) if (one.isUp) retime(one, factor);
    });
  },
};

function retime(host: Host, factor: number): void {
  const { world } = host;
  const { heartbeatIntervalMs, electionTimeoutMinMs, electionTimeoutMaxMs } = world.plan.tuning;
  const isSticky = (world.plan.tuningOf(host.number).leaderStickinessMs ?? 0) > 0;
  world.coverage.retimings++;
  world.trace.line(host.id, () => `runs at ${factor} times its timing`);
  world.touch(host, host.run!);
  host.run!.timingFactor = factor;
  const timing = {
    heartbeatIntervalMs: factor * heartbeatIntervalMs,
    electionTimeoutMinMs: factor * electionTimeoutMinMs,
    electionTimeoutMaxMs: factor * electionTimeoutMaxMs,
    leaderStickinessMs: isSticky ? factor * electionTimeoutMinMs : 0,
  };
  host.run!.node.updateConfig(timing).catch((error: unknown) => {
    world.violate('options can change', `${host.id}: ${String(error)}`);
  });
}
