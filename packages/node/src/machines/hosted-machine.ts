import {
  type AppliedEntry,
  CommandRejected,
  type EntryContext,
  RaftError,
  type StateMachine,
  type WatchContext,
  type Watcher,
} from '@raft/core';
import { applicationVersionOf, isPromiseLike } from '@raft/core/internal';
import {
  codecsOf,
  type MachineCodecs,
  type MachineResult,
  notDeployed,
  type Packed,
  pack,
  unpack,
} from './messages.js';
import type { StateMachineParts } from './source.js';

/**
 * Wraps one state machine that runs beside the map. It gets only its own commands, with its own version in
 * `entry.version`.
 */
export class HostedMachine {
  readonly machine: StateMachine;
  readonly supported: number;
  /** The version that the cluster has reached; 0 until every member has had the state machine. */
  version = 0;
  readonly #codecs: MachineCodecs;

  constructor(
    readonly name: string,
    { stateMachine, codec }: StateMachineParts,
  ) {
    if (stateMachine.lastApplied !== undefined) {
      const message = `the state machine '${name}' has lastApplied, but one beside the map is replayed with the map. Give it as stateMachine, in a cluster of its own`;
      throw new RaftError('RAFT_INVALID_CONFIG', message);
    }
    this.machine = stateMachine;
    this.supported = applicationVersionOf(stateMachine);
    this.#codecs = codecsOf(codec);
  }

  check(data: Packed): void {
    if (this.machine.validate?.(unpack(data, this.#codecs.commands)) === false)
      throw new Error('validate() returned false');
  }

  apply(data: Packed, entry: AppliedEntry<unknown>): MachineResult | Promise<MachineResult> {
    const { name, version, machine } = this;
    let command: unknown;
    try {
      command = unpack(data, this.#codecs.commands);
    } catch {
      throw new CommandRejected(`the command for the state machine '${name}' cannot be decoded`);
    }
    const needed = machine.versionOf?.(command) ?? 1;
    if (needed > version) {
      const message = `the command needs version ${needed} of the state machine '${name}', and the cluster is at ${version}`;
      throw new CommandRejected(message, { code: notDeployed });
    }
    const result = machine.apply({ ...entry, command, version });
    return isPromiseLike(result) ? Promise.resolve(result).then(this.#resultOf) : this.#resultOf(result);
  }

  query(data: Packed): Packed | Promise<Packed> {
    const { values } = this.#codecs;
    const answer = this.machine.query(unpack(data, values));
    return isPromiseLike(answer) ? Promise.resolve(answer).then((value) => pack(value, values)) : pack(answer, values);
  }

  openWatch(data: Packed, context: WatchContext): Watcher {
    const { values } = this.#codecs;
    const watcher = this.machine.openWatch?.(unpack(data, values), context);
    if (watcher === undefined)
      throw new RaftError('RAFT_INVALID_COMMAND', `the state machine '${this.name}' has no openWatch`);
    return {
      take() {
        const batch = watcher.take();
        return { ...batch, events: batch.events.map((event) => pack(event, values)) };
      },
      close: () => watcher.close(),
    };
  }

  /** The initial state is that of version 1, so a state machine that is added at a higher one is migrated at once. */
  async raise(version: number, entry: EntryContext): Promise<void> {
    const previousVersion = Math.max(1, this.version);
    this.version = Math.max(this.version, version);
    if (version > previousVersion) await this.machine.onVersionChange?.({ ...entry, version, previousVersion });
  }

  readonly #resultOf = (result: unknown): MachineResult => {
    try {
      return { data: pack(result, this.#codecs.values) };
    } catch (error) {
      return { problem: RaftError.from(error).message };
    }
  };
}
