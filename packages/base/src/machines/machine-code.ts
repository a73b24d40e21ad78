import type { MachineCode } from '../contracts/machine-hooks.js';
import type { StateMachine } from '../contracts/state-machine.js';
import { applicationVersionOf } from './application-version.js';

type AnyMachine = StateMachine<never, unknown, never, unknown>;

/** The key of the node's top-level state machine, in tables that are keyed by the names of `VersionedParts`. */
export const wholeMachine = '';

export function machineCodeOf(machine: AnyMachine): MachineCode {
  const parts = machine.raftHooks?.parts;
  const editions = machine.raftHooks?.editions?.supported;
  const types = commandTypesOf(machine);
  const commandTypes = parts?.commandTypes ?? (types && { [wholeMachine]: types });
  return {
    applicationVersion: applicationVersionOf(machine),
    ...(parts && { parts: parts.supported }),
    ...(commandTypes && { commandTypes }),
    ...(editions && { editions }),
  };
}

/**
 * The state machine's `commandTypes`. A value that is not a list of strings is treated as unrelated, and
 * ignored.
 */
export function commandTypesOf({ commandTypes }: Pick<StateMachine, 'commandTypes'>): readonly string[] | undefined {
  const isList = Array.isArray(commandTypes) && commandTypes.every((type) => typeof type === 'string');
  return isList ? commandTypes.toSorted() : undefined;
}

export function commandTypeOf(command: unknown): string | undefined {
  const type = (command as { readonly type?: unknown } | null | undefined)?.type;
  return typeof type === 'string' ? type : undefined;
}
