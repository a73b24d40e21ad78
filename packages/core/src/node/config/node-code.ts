import type { StateMachine } from '@raft/base';
import {
  type CommandTypes,
  isMethod,
  type MachineCode,
  type MachineHooks,
  machineCodeOf,
  type PartVersions,
  wholeMachine,
} from '@raft/base/internal';

type AnyMachine = StateMachine<never, unknown, never, unknown>;

/** Whether the code lacks this command type. False if the code does not list its commands. */
export function lacksCommand(code: Pick<MachineCode, 'commandTypes'> | undefined, part: string, type: string): boolean {
  return code?.commandTypes?.[part]?.includes(type) === false;
}

/**
 * The versions and commands that this node's state machine supports, and those that the node reports to the other
 * members.
 *
 * @internal
 */
export class NodeCode {
  readonly own: MachineCode;
  /** Whether the state machine has code that a deploy of the application can change. Only the map itself has none. */
  readonly isApplications: boolean;
  /**
   * The versions and commands that are supported by every process that may run this member. Invariant: a subset of
   * `own`.
   */
  stated: MachineCode;
  /** Other processes that may run this member are still connecting, so no version may rise yet. */
  isSettling = false;
  /** The named state machines that have not started, and for which a command waits on this node. */
  wantedParts: readonly string[] = [];
  /** Called when any of the fields above has changed. */
  onChange = (): void => {};
  #name = '';
  readonly #machine: AnyMachine;

  constructor(machine: AnyMachine, hooks: MachineHooks<never>) {
    this.#machine = machine;
    this.own = machineCodeOf(machine);
    this.stated = this.own;
    this.isApplications = hooks.digestCoversResults?.(machine) !== true;
  }

  /** Whether a restart runs the application's code on old commands again. False for a persistent state machine. */
  get isReplayed(): boolean {
    return this.isApplications && !isMethod(this.#machine.lastApplied);
  }

  get isDeclared(): boolean {
    return this.#name !== '';
  }

  /** Call before the start. Names the state machine in messages. */
  declare(name: string): void {
    this.#name = name;
  }

  /** The name of a state machine, as shown in messages. */
  describe(part: string = wholeMachine): string {
    const name = part === wholeMachine ? this.#name : part;
    return name === '' ? 'the state machine' : `the state machine '${name}'`;
  }

  /**
   * Limits `stated` to the versions and commands that `others` also support. They describe the other processes that may
   * take over this member.
   */
  shareWith(others: readonly MachineCode[], isSettling: boolean): void {
    const stated = others.reduce(commonCode, this.own);
    if (isSettling === this.isSettling && JSON.stringify(stated) === JSON.stringify(this.stated)) return;
    this.stated = stated;
    this.isSettling = isSettling;
    this.onChange();
  }

  want(parts: readonly string[]): void {
    if (parts.join() === this.wantedParts.join()) return;
    this.wantedParts = parts;
    this.onChange();
  }
}

function commonCode(code: MachineCode, other: MachineCode): MachineCode {
  const lower = (parts: PartVersions, others: PartVersions = {}): PartVersions =>
    Object.fromEntries(
      Object.entries(parts)
        .map(([part, version]) => [part, Math.min(version, others[part] ?? 0)] as const)
        .filter(([, version]) => version > 0),
    );
  const shared = (table: CommandTypes): CommandTypes =>
    Object.fromEntries(
      Object.entries(table).map(([part, types]) => [part, types.filter((type) => !lacksCommand(other, part, type))]),
    );
  return {
    applicationVersion: Math.min(code.applicationVersion, other.applicationVersion),
    ...(code.parts && { parts: lower(code.parts, other.parts) }),
    ...(code.commandTypes && { commandTypes: shared(code.commandTypes) }),
    ...(code.editions && { editions: lower(code.editions, other.editions) }),
  };
}
