import type { Rng } from '../engine/random.js';
import type { Host, World } from '../model.js';

/** What a kind of fault works with. */
export interface FaultContext {
  readonly world: World;
  /** The kind's own stream. */
  readonly rng: Rng;
  /** Repeats `action` every `meanMs` on average, until the faults end. */
  every(meanMs: number, action: () => void): void;
  /** Runs `action` once after `delayMs`, even if the faults have ended. Used to undo a fault. */
  after(delayMs: number, action: () => void): void;
  /** Picks a host with a running node. `preferLeader` biases the choice towards the leader. */
  victim(preferLeader?: number): Host | null;
}

/** One kind of fault. A seed enables it or not, and `start` draws its rates. */
export interface FaultKind {
  readonly name: string;
  /** Share of the seeds that have it. */
  readonly chance: number;
  start(context: FaultContext): void;
}

export function contextOf(world: World, name: string): FaultContext {
  const rng = world.rng.stream(`fault ${name}`);
  const every = (meanMs: number, action: () => void): void => {
    world.schedule(rng.exponential(meanMs), () => {
      if (world.phase !== 'safety') return;
      action();
      every(meanMs, action);
    });
  };
  return {
    world,
    rng,
    every,
    after: (delayMs, action) => {
      world.schedule(delayMs, action);
    },
    victim: (preferLeader = 0) => {
      const { leader } = world;
      if (leader !== null && rng.chance(preferLeader)) return leader;
      const running = world.hosts.filter((host) => host.run !== null);
      return running.length === 0 ? null : rng.pick(running);
    },
  };
}
