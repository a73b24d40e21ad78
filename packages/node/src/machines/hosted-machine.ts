import { Readable } from 'node:stream';
import {
  type AppliedEntry,
  CommandRejected,
  type EntryContext,
  RaftError,
  type SnapshotContext,
  type StateMachine,
  type WatchContext,
  type Watcher,
} from '@raft/base';
import {
  applicationVersionOf,
  type CallName,
  type CommandNeeds,
  checkDigest,
  commandTypeOf,
  commandTypesOf,
  digestOf,
  hasConcurrentSnapshot,
  having,
  type InstanceChecks,
  isMethod,
  isPromiseLike,
  methodTypeProblems,
  neededVersionOf,
  noteResultLoss,
  type OwnCall,
  sharesMemory,
  startStream,
  type Trials,
  thrownByPart,
  UnknownCommand,
  validateWith,
  wakeTimeOf,
  wholeMachine,
} from '@raft/base/internal';
import {
  codecsOf,
  type EncodingAnswer,
  type MachineCodecs,
  type MachineResult,
  notDeployed,
  type Packed,
  pack,
  packResult,
  unpack,
  unpackRequest,
} from '@raft/client/internal';
import type { Chunks } from './sections.js';
import type { StateMachineParts } from './source.js';

/** Reads a whole stream into memory. */
export type ReadAhead = (stream: AsyncIterable<Uint8Array>) => Promise<readonly Uint8Array[]>;

/**
 * Wraps one state machine that runs beside the map. It gets only its own commands, with its own version in
 * `entry.version`.
 */
export class HostedMachine {
  readonly machine: StateMachine;
  readonly supported: number;
  readonly commandTypes: readonly string[] | undefined;
  /** The version that the cluster has reached; 0 until the state machine has started. */
  version = 0;
  /** The version at which the state machine would start; 0 while some member lacks it. */
  startVersion = 0;
  /** The size of its section in the last snapshot that was written or restored. */
  snapshotBytes: number | undefined;
  /** Set by the node at its start. */
  checks: InstanceChecks | undefined;
  readonly #codecs: MachineCodecs;
  readonly #called: (call: OwnCall) => void;
  /** Resolves to the snapshot of the initial state, once a query has had that state migrated. See `#preview`. */
  #initial: Promise<Buffer> | undefined;
  /**
   * The cached digest, cleared when the state machine is called or restored. Writes to the map thus do not recompute
   * it.
   */
  #digest: string | undefined;

  constructor(
    readonly name: string,
    { stateMachine, codec }: StateMachineParts,
    called: (call: OwnCall) => void,
  ) {
    if (isMethod(stateMachine.lastApplied)) {
      const message = `the state machine '${name}' has lastApplied, but one beside the map is replayed with the map. Give it as stateMachine, in a cluster of its own`;
      throw new RaftError('RAFT_INVALID_CONFIG', message);
    }
    const problems = methodTypeProblems(stateMachine);
    if (problems.length > 0) throw new RaftError('RAFT_INVALID_CONFIG', `machines.${name}: ${problems.join('; ')}`);
    this.machine = stateMachine;
    this.supported = applicationVersionOf(stateMachine);
    this.commandTypes = commandTypesOf(stateMachine);
    this.#codecs = codecsOf(codec);
    this.#called = (call) => {
      this.#digest = undefined;
      this.checks?.changing();
      called(call);
    };
  }

  /**
   * Whether the start of this state machine can wait until its first command. It cannot if `onWake` may be due before
   * then, because the initial state has a wake time or a migration could set one.
   */
  get isLazy(): boolean {
    const { machine } = this;
    if (machine.raftHooks?.wakesOnlyAfterCommands === true) return true;
    return !isMethod(machine.nextWakeTime) || (this.supported === 1 && this.#initialWakeTime() === undefined);
  }

  #initialWakeTime(): number | undefined {
    try {
      return wakeTimeOf(this.machine);
    } catch (cause) {
      const what = `nextWakeTime() of the state machine failed on the initial state of '${this.name}'`;
      const message = `${what}: ${RaftError.from(cause).message}. Correct that method`;
      throw new RaftError('RAFT_STATE_MACHINE_FAILED', message, { cause });
    }
  }

  /** Throws an error of this state machine on, so that the node's error names the state machine. */
  readonly #fail = (error: unknown): never => {
    throw thrownByPart(this.name, error);
  };

  /** Calls one of the state machine's methods. Its error, also that of a promise, goes through `#fail`. */
  call<T>(method: (machine: StateMachine) => T): T {
    try {
      const result = method(this.machine);
      // The cast is safe: the new promise has the same value.
      return isPromiseLike(result) ? (Promise.resolve(result).catch(this.#fail) as T) : result;
    } catch (error) {
      return this.#fail(error);
    }
  }

  digest(): string | undefined {
    this.#digest ??= this.call(digestOf);
    return this.#digest;
  }

  get edition(): number {
    return this.machine.raftHooks?.editions?.current(wholeMachine) ?? 1;
  }

  async raiseEdition(edition: number): Promise<void> {
    await this.#undoPreview();
    await this.call((machine) => machine.raftHooks?.editions?.raise(wholeMachine, edition));
    this.#digest = undefined;
  }

  checkDigest(): void {
    this.call(checkDigest);
  }

  /** The cluster time of the next wake-up; infinite if there is none. */
  get wakeTime(): number {
    return this.call(wakeTimeOf) ?? Number.POSITIVE_INFINITY;
  }

  /** Captures the state. Commands may be applied as soon as this resolves, so a stream of the live state is read first. */
  snapshot(readAhead: ReadAhead): Promise<Chunks> {
    return this.call(async (machine) => {
      const stream = startStream(await machine.snapshot({ version: this.version }));
      return hasConcurrentSnapshot(machine) ? stream : readAhead(stream);
    });
  }

  /** A class can only be measured by its snapshot. */
  get size(): number | undefined {
    return this.machine.raftHooks?.sizes?.()[wholeMachine] ?? this.snapshotBytes;
  }

  get encoding(): EncodingAnswer {
    // The definitions of every release have this hook, and no class needs it.
    if (this.machine.raftHooks?.tryMigration !== undefined) return { encoding: 'definition' };
    const { commands, values } = this.#codecs;
    return { encoding: sharesMemory(commands) || sharesMemory(values) ? 'own' : 'json' };
  }

  /** Encodes a command again, which runs its schema. */
  withSchema(data: Packed): Packed {
    const { commands } = this.#codecs;
    return pack(unpackRequest(data, commands), commands);
  }

  isLargeCommand(data: Packed): boolean {
    return this.machine.raftHooks?.isLargeCommand?.(unpackRequest(data, this.#codecs.commands)) === true;
  }

  check(data: Packed): CommandNeeds {
    const { machine } = this;
    const command = unpackRequest(data, this.#codecs.commands);
    validateWith(machine, command);
    const type = this.commandTypes && commandTypeOf(command);
    return { part: this.name, version: neededVersionOf(machine, command), type };
  }

  nameOf(data: Packed, kind: 'command' | 'query'): CallName {
    const name = { machine: this.name, bytes: typeof data === 'string' ? Buffer.byteLength(data, 'base64') : 0 };
    try {
      const request = unpackRequest(data, kind === 'command' ? this.#codecs.commands : this.#codecs.values);
      return { ...name, type: commandTypeOf(request) };
    } catch {
      // An attempt with a call that cannot be decoded is still one on this state machine.
      return name;
    }
  }

  apply(data: Packed, entry: AppliedEntry<unknown>): MachineResult | Promise<MachineResult> {
    const { name, version, machine } = this;
    let command: unknown;
    try {
      command = unpack(data, this.#codecs.commands);
    } catch {
      throw new CommandRejected(`the command for the state machine '${name}' cannot be decoded`);
    }
    const needed = versionOf(machine, command);
    if (needed > version) {
      const message = `the command needs version ${needed} of the state machine '${name}', and the cluster is at ${version}`;
      throw new CommandRejected(message, { code: notDeployed });
    }
    const call = { part: name, kind: 'command', type: commandTypeOf(command) } as const;
    this.#called(call);
    if (call.type !== undefined && this.commandTypes?.includes(call.type) === false) {
      throw new UnknownCommand(name, call.type);
    }
    const succeeded = (value: unknown): MachineResult => {
      this.#called({ part: name, kind: 'command', type: call.type, result: value });
      return this.#resultOf(value);
    };
    try {
      const result = machine.apply({ ...entry, command, version });
      return isPromiseLike(result) ? Promise.resolve(result).then(succeeded, this.#fail) : succeeded(result);
    } catch (error) {
      return this.#fail(error);
    }
  }

  async wake(entry: EntryContext): Promise<void> {
    this.#called({ part: this.name, kind: 'wake-up' });
    await this.call((machine) => having(machine, 'onWake')?.onWake({ ...entry, version: this.version }));
  }

  query(data: Packed): Packed | Promise<Packed> {
    this.checks?.reading();
    const needsMigration = this.version === 0 && this.startVersion > 1 && isMethod(this.machine.onVersionChange);
    if (!needsMigration) return this.#answer(data);
    this.#initial ??= this.#preview();
    return this.#initial.then(() => this.#answer(data));
  }

  /**
   * Prepares the state for a query that arrives before the state machine's first command. The query expects the state
   * of `startVersion`, but the log has not migrated it yet. So this member migrates its initial state locally, and
   * returns a snapshot from before the migration. `raise` later restores that snapshot, and migrates as every other
   * member does.
   */
  async #preview(): Promise<Buffer> {
    this.checks?.changing();
    const initial = await copyOf(await this.machine.snapshot({ version: 1 }));
    const entry = { index: 0, term: 0, clusterTime: 0, wallTime: Date.now() };
    await having(this.machine, 'onVersionChange')?.onVersionChange({
      ...entry,
      version: this.startVersion,
      previousVersion: 1,
    });
    return initial;
  }

  async #undoPreview(): Promise<void> {
    this.checks?.reading();
    if (this.#initial !== undefined) await this.restore(Readable.from([await this.#initial]), { version: 1 });
  }

  #answer(data: Packed): Packed | Promise<Packed> {
    const { values } = this.#codecs;
    const answer = this.machine.query(unpackRequest(data, values));
    return isPromiseLike(answer) ? Promise.resolve(answer).then((value) => pack(value, values)) : pack(answer, values);
  }

  openWatch(data: Packed, context: WatchContext): Watcher {
    const { values } = this.#codecs;
    this.checks?.reading();
    const watcher = having(this.machine, 'openWatch')?.openWatch(unpackRequest(data, values), context);
    if (watcher === undefined) {
      throw new RaftError('RAFT_INVALID_COMMAND', `the state machine '${this.name}' has no openWatch`);
    }
    return {
      take() {
        const batch = watcher.take();
        return { ...batch, events: batch.events.map((event) => pack(event, values)) };
      },
      close: () => watcher.close(),
    };
  }

  get trials(): Trials {
    const { raftHooks, tryVersionChange } = this.machine;
    return {
      tryVersionChange: isMethod(tryVersionChange) ? (entry) => this.#tryVersionChange(entry) : undefined,
      tryMigration: raftHooks?.tryMigration?.bind(raftHooks),
    };
  }

  async #tryVersionChange(entry: EntryContext & { readonly previousVersion: number }): Promise<void> {
    const previousVersion = Math.max(1, entry.previousVersion);
    // A query has already had the initial state migrated, which shows whether that works.
    if (this.#initial !== undefined) await this.#initial;
    else if (entry.version > previousVersion) await this.machine.tryVersionChange?.({ ...entry, previousVersion });
  }

  /**
   * Starts the state machine or upgrades it to `version`. The initial state always has version 1, so a state machine
   * that is added at a higher version is migrated at once.
   */
  async raise(version: number, entry: EntryContext): Promise<void> {
    if (version <= this.version) return;
    await this.#undoPreview();
    const previousVersion = Math.max(1, this.version);
    this.version = version;
    if (version === previousVersion) return;
    this.#called({ part: this.name, kind: 'migration' });
    await this.call((machine) =>
      having(machine, 'onVersionChange')?.onVersionChange({ ...entry, version, previousVersion }),
    );
  }

  async restore(snapshot: AsyncIterable<Uint8Array>, context: SnapshotContext): Promise<void> {
    await this.#initial?.catch(() => {});
    this.#initial = undefined;
    const restore = (chunks: AsyncIterable<Uint8Array>): void | Promise<void> =>
      this.call((machine) => machine.restore(chunks, context));
    try {
      await (this.checks?.restore(snapshot, restore) ?? restore(snapshot));
    } catch (error) {
      if (!(error instanceof RaftError) || error.code !== 'RAFT_INVALID_CONFIG') throw error;
      // A definition does not know its own name.
      const details = { ...error.details, machine: this.name };
      throw new RaftError(error.code, `machines.${this.name}: ${error.message}`, { details });
    }
    this.#digest = undefined;
    this.version = context.version;
  }

  #resultOf(result: unknown): MachineResult {
    try {
      const { values } = this.#codecs;
      const envelope = { data: packResult(result, values) };
      if (!sharesMemory(values)) noteResultLoss(envelope, result);
      return envelope;
    } catch (error) {
      return { problem: RaftError.from(error).message };
    }
  }
}

/** Reads a stream into one buffer. Each chunk is copied, because the stream may reuse its memory. */
export async function copyOf(stream: AsyncIterable<Uint8Array>): Promise<Buffer> {
  const chunks: Buffer[] = [];
  // `for await` also takes an array of chunks. Bytes in place of a stream get the advice of `startStream`.
  const isBytes = ArrayBuffer.isView(stream) && stream.byteLength > 0;
  for await (const chunk of isBytes ? startStream(stream) : stream) chunks.push(Buffer.from(chunk));
  return Buffer.concat(chunks);
}

function versionOf(machine: StateMachine, command: unknown): number {
  return isMethod(machine.versionOf) ? (machine.versionOf(command) ?? 1) : 1;
}
