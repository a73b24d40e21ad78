import { hasConcurrentSnapshot, startStream } from '@raft/base/internal';
import {
  type AppliedEntry,
  CommandRejected,
  type EntryContext,
  type SnapshotContext,
  type StateMachine,
} from '@raft/core';
import { canonical } from '../linearizability/canonical.js';
import type { Host } from '../simulator/model.js';
import type { SimulatedMachine, SimulatedProcess } from '../simulator/run.js';
import { answersOf, difference, hashOf } from './answers.js';
import { withShiftedClock } from './shifted-clock.js';
import { contextOf, type StateMachineSubject } from './subject.js';

/** A user's command in the simulated cluster: its bytes and an id. */
export interface TaggedCommand {
  readonly id: number;
  /** Base 64. */
  readonly data: string;
}

/** What the first node to reach an index applied there, so that it can be applied to another instance. */
export interface Applied<C, R, Q, A> {
  readonly index: number;
  readonly version: number;
  readonly clusterTime: number;
  applyTo(machine: StateMachine<C, R, Q, A>): unknown;
}

/** What all nodes of one run share. */
export interface Observer<C, R, Q, A> {
  applied(entry: Applied<C, R, Q, A>): void;
  /** No wake time after this cluster time is served. No entry that was applied when it was set is later. */
  readonly wakesUntil: number;
}

interface Header {
  readonly index: number;
  readonly chain: number;
  readonly answers: string;
}

/** Commands between two comparisons of the full state. */
const compareEvery = 10;

/** Wraps a user's state machine in the simulator, and compares all its outputs between the nodes. */
export class CheckedMachine<C, R, Q, A> implements SimulatedMachine {
  lastIndex = 0;
  chain = 0;
  readonly inner: StateMachine<C, R, Q, A>;
  readonly digest?: () => string | number;
  readonly version: number;
  readonly concurrentSnapshot: boolean;
  readonly versionOf?: (tagged: TaggedCommand) => number;
  readonly validate?: (tagged: TaggedCommand) => unknown;
  /** Only the leader runs it, so a trial that changes the state shows as a difference between the nodes. */
  readonly tryVersionChange?: (entry: EntryContext & { readonly previousVersion: number }) => void | Promise<void>;

  constructor(
    private readonly host: Host,
    private readonly run: SimulatedProcess,
    private readonly subject: StateMachineSubject<C, R, Q, A>,
    private readonly decode: (tagged: TaggedCommand) => C,
    private readonly observer: () => Observer<C, R, Q, A>,
  ) {
    this.inner = subject.create();
    const { inner } = this;
    if (inner.digest !== undefined) this.digest = () => inner.digest!();
    this.version = contextOf(inner).version;
    this.concurrentSnapshot = hasConcurrentSnapshot(inner);
    if (inner.versionOf !== undefined) this.versionOf = (tagged) => inner.versionOf!(decode(tagged));
    if (inner.validate !== undefined) this.validate = (tagged) => inner.validate!(decode(tagged));
    if (inner.tryVersionChange) this.tryVersionChange = (entry) => inner.tryVersionChange!(entry);
  }

  onVersionChange(entry: EntryContext & { readonly previousVersion: number }): Promise<void> {
    return this.control(entry, (machine) => machine.onVersionChange?.(entry));
  }

  nextWakeTime(): number | undefined {
    const time = this.inner.nextWakeTime?.();
    return time !== undefined && time > this.observer().wakesUntil ? undefined : time;
  }

  onWake(entry: EntryContext): Promise<void> {
    return this.control(entry, (machine) => machine.onWake?.(entry));
  }

  private async control(entry: EntryContext, applyTo: Applied<C, R, Q, A>['applyTo']): Promise<void> {
    const { index, version, clusterTime } = entry;
    if (this.run.dead) return new Promise(() => {});
    this.observer().applied({ index, version, clusterTime, applyTo });
    await applyTo(this.inner);
    this.lastIndex = index;
    this.chain = Math.imul(this.chain ^ index, 0x9e3779b1) ^ hashOf(await answersOf(this.inner, this.subject));
    this.host.watch.restored(this);
  }

  async apply({ command: tagged, ...entry }: AppliedEntry<TaggedCommand>): Promise<R> {
    const { index, version = 1, clusterTime } = entry;
    const { host, run } = this;
    host.crashPoint('beforeApply');
    if (run.dead) return new Promise(() => {});
    const delay = host.applyDelay();
    if (delay > 0) await new Promise<void>((resolve) => host.post(run, delay, resolve));
    const applyTo = (machine: StateMachine<C, R, Q, A>): R | Promise<R> =>
      machine.apply({ ...entry, command: this.decode(tagged) });
    this.observer().applied({ index, version, clusterTime, applyTo });
    let refusal: CommandRejected | null = null;
    let result: R | undefined;
    try {
      const apply = (): R | Promise<R> => applyTo(this.inner);
      // Shift the clock on some nodes, so that a dependence on it shows. The real clock is back at the first await.
      const began =
        (host.number + index) % 2 === 0 ? { result: apply() } : withShiftedClock(() => ({ result: apply() }));
      result = await began.result;
    } catch (error) {
      if (!(error instanceof CommandRejected)) throw error;
      refusal = error;
    }
    if (run.dead) return new Promise(() => {});
    const said = refusal === null ? canonical(result) : `refused ${canonical(refusal.reason)}`;
    await this.applied(index, tagged.id, said);
    if (refusal !== null) throw refusal;
    return result as R;
  }

  private async applied(index: number, id: number, said: string): Promise<void> {
    const { host } = this;
    const state = index % compareEvery === 0 ? await answersOf(this.inner, this.subject) : '';
    this.lastIndex = index;
    this.chain = Math.imul(this.chain ^ index, 0x9e3779b1) ^ hashOf(`${id} ${said} ${state}`);
    host.watch.applied(this.run, index, id);
    host.world.coverage.applies++;
    host.crashPoint('afterApply');
  }

  query(query: Q): A | Promise<A> {
    return this.inner.query(query);
  }

  state(): string {
    return String(this.chain);
  }

  async snapshot(context?: SnapshotContext): Promise<AsyncIterable<Uint8Array>> {
    // Capture the snapshot before anything else, as the contract requires.
    const stream = startStream(await this.inner.snapshot(context));
    const { lastIndex: index, chain } = this;
    const header: Header = { index, chain, answers: await answersOf(this.inner, this.subject) };
    return this.stream(Buffer.from(JSON.stringify(header)), stream);
  }

  private async *stream(header: Buffer, inner: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
    const { host, run } = this;
    const length = Buffer.alloc(4);
    length.writeUInt32LE(header.length);
    yield Buffer.concat([length, header]);
    for await (const part of inner) {
      const delay = host.snapshotDelay();
      if (delay > 0) await new Promise<void>((resolve) => host.post(run, delay, resolve));
      yield part;
    }
  }

  async restore(snapshot: AsyncIterable<Uint8Array>, context?: SnapshotContext): Promise<void> {
    const { host } = this;
    const parts: Uint8Array[] = [];
    for await (const part of snapshot) parts.push(part);
    const bytes = Buffer.concat(parts);
    const end = 4 + bytes.readUInt32LE(0);
    const header = JSON.parse(bytes.subarray(4, end).toString('utf8')) as Header;
    await this.inner.restore(piecesOf(bytes.subarray(end), host.rng.int(1, 200)), context);
    this.lastIndex = header.index;
    this.chain = header.chain;
    const answers = await answersOf(this.inner, this.subject);
    if (answers !== header.answers) {
      const what = `${host.id} restored another state than was captured at entry ${header.index}`;
      host.world.violate('snapshot and restore', `${what}: ${difference(header.answers, answers)}`);
    }
    host.watch.restored(this);
  }
}

export async function* piecesOf(bytes: Uint8Array, size: number): AsyncGenerator<Uint8Array> {
  for (let at = 0; at < bytes.length; at += size) yield bytes.subarray(at, at + size);
}
