import type { Host } from '../model.js';
import type { FaultKind } from './kind.js';

/** Rolling deploys and rollbacks of the application. All hosts start at version 1, and have the latest before the faults end. */
export const deploys: FaultKind = {
  name: 'deploys',
  chance: 0.35,
  start({ world, rng, every, after }) {
    const { latestVersion = 1, safetyMs } = world.plan;
    const endsAt = 0.9 * safetyMs;
    const deploy = (host: Host, version: number): void => {
      if (host.applicationVersion === version) return;
      host.applicationVersion = version;
      host.highestVersion = Math.max(host.highestVersion, version);
      world.coverage.deploys++;
      world.trace.line(host.id, () => `gets application version ${version}`);
    };
    const restart = (host: Host): void => {
      if (host.run === null) return;
      if (world.now < endsAt && host.isUp && rng.chance(0.5)) {
        host.stopCleanly(true, () => host.startLater(rng.scaled(20, 2_000)));
        return;
      }
      host.crash('for a deploy');
      host.startLater(rng.scaled(20, 2_000));
    };
    for (const host of world.hosts) [host.applicationVersion, host.highestVersion] = [1, 1];
    every(safetyMs / rng.int(15, 50), () => {
      if (world.now >= endsAt) return;
      const host = rng.pick(world.hosts);
      const rollingOut = world.now < endsAt / 2 ? 2 : latestVersion;
      deploy(host, rng.chance(0.15) ? Math.max(1, host.applicationVersion - 1) : rollingOut);
      restart(host);
    });
    after(endsAt, () => {
      for (const host of world.hosts) {
        deploy(host, latestVersion);
        if (host.run?.applicationVersion !== latestVersion) restart(host);
      }
    });
  },
};

/** Some commands ask for a wake-up; the state machine does that by itself when the plan has this kind. */
export const timers: FaultKind = { name: 'timers', chance: 0.35, start() {} };

/** Two members in three have a `CheckpointMachine`, which brings its own faults. */
export const checkpoints: FaultKind = { name: 'checkpoints', chance: 0.35, start() {} };
