import { CommandRejected, type RaftError, type StateMachine } from '@raft/core';
import type { Rng } from '../simulator/engine/random.js';
import { Violation } from '../simulator/engine/violation.js';
import { membersOf } from '../simulator/liveness.js';
import type { Host, Workload, World } from '../simulator/model.js';
import { answersOf, difference } from './answers.js';
import { type Applied, type CheckedMachine, piecesOf, type TaggedCommand } from './machine.js';
import type { StateMachineSubject } from './subject.js';

/** Commands between two restores of the final replay. */
const restoreEvery = 25;

/** Clients that use a user's state machine on all nodes, and finally compare each node with a fault-free replay. */
export class SubjectWorkload<C, R, Q, A> implements Workload {
  pending = 0;
  calls = 0;
  wakesUntil = Number.POSITIVE_INFINITY;
  private nextId = 1;
  private stopped = false;
  private readonly rng: Rng;
  private readonly latest: StateMachine<C, R, Q, A>;
  private readonly log = new Map<number, Applied<C, R, Q, A>>();

  constructor(
    private readonly world: World,
    private readonly subject: StateMachineSubject<C, R, Q, A>,
    private readonly encode: (command: C) => string,
  ) {
    this.rng = world.rng.stream('clients');
    this.latest = subject.create();
  }

  /** An entry was applied somewhere. */
  readonly applied = (entry: Applied<C, R, Q, A>): void => {
    if (!this.log.has(entry.index)) this.log.set(entry.index, entry);
  };

  start(): void {
    for (let client = 0; client < this.world.plan.clients; client++) this.next(client);
  }

  stop(): void {
    // A second limit would make a wake-up due on a node that replays it, although the others have skipped it.
    if (this.stopped) return;
    this.stopped = true;
    // The last checks need a log that stands still, which a recurring timer would never allow.
    this.wakesUntil = this.log.values().reduce((latest, { clusterTime }) => Math.max(latest, clusterTime), 0);
  }

  burst(count: number, host = this.someHost()): void {
    if (host !== null) for (let i = 0; i < count; i++) this.write(1_000 + i, host, () => {});
  }

  write(client: number, host: Host, then: () => void, timeoutMs = this.rng.scaled(300, 8_000)): void {
    const { world } = this;
    const command = this.subject.command(this.rng.next);
    // Old code does not send new commands.
    if ((this.latest.versionOf?.(command) ?? 1) > (host.run!.machine.version ?? 1)) {
      this.read(client, host, then, timeoutMs);
      return;
    }
    const tagged: TaggedCommand = { id: this.nextId++, data: this.encode(command) };
    world.trace.line('', () => `client ${client} on ${host.id}: #${tagged.id}`);
    this.call(host, then, host.run!.node.apply(tagged, { timeoutMs }), (error) => {
      if (error === null || error.code === 'RAFT_COMMAND_REJECTED') world.coverage.ok++;
      else if (error.indeterminate) world.coverage.indeterminate++;
      else {
        world.coverage.failed++;
        world.ledger.failed(tagged.id);
      }
    });
  }

  read(client: number, host: Host, then: () => void, timeoutMs = this.rng.scaled(300, 8_000)): void {
    const { world } = this;
    const query = this.rng.pick(this.subject.queries);
    world.trace.line('', () => `client ${client} on ${host.id}: reads`);
    this.call(host, then, host.run!.node.read(query, { timeoutMs }), (error) => {
      if (error === null) world.coverage.reads++;
    });
  }

  /** Every node must match an instance that applied the same commands without snapshots or crashes. */
  async verdict(): Promise<string | null> {
    const replayed = this.subject.create();
    const entries = [...this.log.values()].sort((a, b) => a.index - b.index);
    let copy = this.subject.create();
    for (const [n, entry] of entries.entries()) {
      await applyTo(replayed, entry);
      await applyTo(copy, entry);
      if (n % restoreEvery === 0 || n === entries.length - 1) copy = await this.restored(copy, entry.version);
    }
    const expected = await answersOf(replayed, this.subject);
    const ofCopy = await answersOf(copy, this.subject);
    if (ofCopy !== expected) {
      const what = `an instance that was restored from its snapshots differs from one that was not: ${difference(expected, ofCopy)}`;
      throw new Violation('snapshot and restore', what, this.world.now);
    }
    for (const host of membersOf(this.world)) {
      const { inner } = host.run!.machine as CheckedMachine<C, R, Q, A>;
      const actual = await answersOf(inner, this.subject);
      if (actual !== expected) {
        return `${host.id} differs from a replay of all commands: ${difference(expected, actual)}`;
      }
    }
    return null;
  }

  /** So that every run tests snapshots, whatever its faults were. */
  private async restored(machine: StateMachine<C, R, Q, A>, version: number): Promise<StateMachine<C, R, Q, A>> {
    const parts: Uint8Array[] = [];
    for await (const part of await machine.snapshot({ version })) parts.push(Buffer.from(part));
    const copy = this.subject.create();
    await copy.restore(piecesOf(Buffer.concat(parts), this.rng.int(1, 200)), { version });
    return copy;
  }

  private next(client: number): void {
    this.world.schedule(this.rng.exponential(this.world.plan.thinkMs), () => {
      if (this.stopped) return;
      const host = this.someHost();
      const again = (): void => this.next(client);
      if (host === null) again();
      else if (this.rng.chance(this.world.plan.readShare)) this.read(client, host, again);
      else this.write(client, host, again);
    });
  }

  private someHost(): Host | null {
    const up = this.world.hosts.filter((host) => host.isUp && host.harm === null);
    return up.length === 0 ? null : this.rng.pick(up);
  }

  private call(host: Host, then: () => void, made: Promise<unknown>, report: (error: RaftError | null) => void): void {
    const run = host.run!;
    let settled = false;
    this.calls++;
    this.pending++;
    this.world.touch(host, run);
    const finish = (): void => {
      settled = true;
      host.waiting.delete(finish);
      this.pending--;
      then();
    };
    host.waiting.add(finish);
    const settle = (error: RaftError | null): void => {
      if (run.dead || settled) return;
      report(error);
      finish();
    };
    made.then(
      () => settle(null),
      (error: RaftError) => settle(error),
    );
  }
}

async function applyTo<C, R, Q, A>(machine: StateMachine<C, R, Q, A>, entry: Applied<C, R, Q, A>): Promise<void> {
  try {
    await entry.applyTo(machine);
  } catch (error) {
    if (!(error instanceof CommandRejected)) throw error;
  }
}
