/** Finds out what a process's state machines can apply, before it is known whether that process will run the member. */
import { type MachineCode, machineCodeOf } from '@raft/base/internal';
import { KvStateMachine } from '@raft/kv';
import { MapWithMachines } from './map-with-machines.js';
import {
  allOf,
  instantiate,
  isDefinition,
  isInstance,
  type LoadedMachine,
  type Machines,
  mapMachines,
  type StateMachineParts,
} from './source.js';

/** The instances that `codeOf` has made. The first start uses them, so that a constructor does not run twice. */
const unused = new WeakMap<LoadedMachine, StateMachineParts>();

/** A new instance of each state machine, combined into the one that a node runs. */
export function createMachine(loaded: Machines<LoadedMachine>): Promise<StateMachineParts> {
  return combine(loaded, (one) => {
    const parts = unused.get(one);
    unused.delete(one);
    return parts ?? instantiate(one);
  });
}

/**
 * The versions and commands that these state machines support. Finding them takes an instance of each. For a
 * `stateMachine` that is a function or a persistent class, the result is undefined: its instance may open files, which
 * only the process that runs the member may do.
 */
export async function codeOf(loaded: Machines<LoadedMachine>): Promise<MachineCode | undefined> {
  const isHarmless = ({ made }: LoadedMachine): boolean =>
    isDefinition(made) ||
    isInstance(made) ||
    (typeof made.prototype?.apply === 'function' && made.prototype.lastApplied === undefined);
  if (loaded.stateMachine !== undefined && !allOf(loaded).every(isHarmless)) return undefined;
  try {
    const { stateMachine } = await combine(loaded, async (one) => {
      unused.set(one, await instantiate(one));
      return unused.get(one)!;
    });
    return machineCodeOf(stateMachine);
  } catch {
    // Ignore the error here: starting the member reports it.
    return undefined;
  }
}

async function combine(
  loaded: Machines<LoadedMachine>,
  create: (machine: LoadedMachine) => StateMachineParts | Promise<StateMachineParts>,
): Promise<StateMachineParts> {
  const { stateMachine: own, machines = {} } = await mapMachines(loaded, create);
  return (
    own ?? {
      stateMachine: Object.keys(machines).length === 0 ? KvStateMachine.ownedByNode() : new MapWithMachines(machines),
    }
  );
}
