/** Release 0.2 had the hooks as methods of the state machine. This file adapts such a state machine to `raftHooks`. */
import type { JobFigures } from './job-figures.js';
import type { MachineHooks } from './machine-hooks.js';

/** @internal */
export interface HookMethods<C>
  extends Omit<
    MachineHooks<C>,
    | 'onClock'
    | 'parts'
    | 'check'
    | 'digestCoversResults'
    | 'metrics'
    | 'keepRejected'
    | 'tryMigration'
    | 'missingFields'
  > {
  jobFigures?(wallNow: number): JobFigures;
}

export function hooksOf<C>(machine: HookMethods<C> & { readonly raftHooks?: MachineHooks<C> }): MachineHooks<C> {
  if (machine.raftHooks !== undefined) return machine.raftHooks;
  return {
    ...(machine.attachmentsOf && { attachmentsOf: machine.attachmentsOf.bind(machine) }),
    ...(machine.decodeCommand && { decodeCommand: machine.decodeCommand.bind(machine) }),
    ...(machine.isLargeCommand && { isLargeCommand: machine.isLargeCommand.bind(machine) }),
    ...(machine.memberCommand && { memberCommand: machine.memberCommand.bind(machine) }),
    ...(machine.jobFigures && { metrics: machine.jobFigures.bind(machine) }),
    // A user's state machine may have an unrelated property named `access`, so check its shape.
    ...(typeof machine.access?.needsAdmin === 'function' && { access: machine.access }),
  };
}
