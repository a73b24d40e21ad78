import type { Command as AnyCommand, ApplyResult, ClientSession, RaftError } from '@raft/core';
import type { Rng } from '../engine/random.js';
import type { Host, World } from '../model.js';
import type { SimulatedProcess } from '../run.js';
import type { ClientContext } from './client-context.js';
import { expectedFailures } from './expected-failures.js';
import type { Recorded } from './histories.js';
import type { Command, Value } from './objects.js';

/** How often a client retries to learn a command's outcome. */
const maxRetries = 5;

interface Holder {
  readonly number: number;
  /** The client keeps this id for good, even after the session has expired. */
  readonly id: string;
  current: {
    readonly host: Host;
    readonly run: SimulatedProcess;
    readonly session: ClientSession<AnyCommand, unknown>;
  } | null;
}

interface Task {
  readonly holder: Holder;
  readonly command: Command;
  readonly recorded: Recorded;
}

/**
 * Clients that use a `ClientSession` with several concurrent commands. When their node is gone, and sometimes at
 * random, they resume the session on another node and retry the unresolved commands there.
 */
export class SessionHolders {
  private readonly rng: Rng;
  private stopped = false;

  constructor(
    private readonly world: World,
    private readonly clients: ClientContext,
  ) {
    this.rng = world.rng.stream('session holders');
  }

  start(): void {
    for (let number = 0; number < this.world.plan.sessionHolders; number++) {
      this.next({ number, id: `holder-${this.world.epoch}.${number}`, current: null });
    }
  }

  stop(): void {
    this.stopped = true;
  }

  private next(holder: Holder): void {
    const { world, rng } = this;
    world.schedule(rng.exponential(2 * world.plan.thinkMs), () => {
      if (this.stopped) return;
      const { current } = holder;
      if (current === null || current.run.dead || !current.host.isUp || rng.chance(0.1)) this.moveOn(holder);
      let open = holder.current === null ? 0 : rng.int(1, 5);
      const done = (): void => {
        if (--open === 0) this.next(holder);
      };
      if (open === 0) this.next(holder);
      for (let count = open; count > 0; count--) this.apply(holder, done);
    });
  }

  private moveOn(holder: Holder): void {
    const host = this.clients.someHost();
    if (host === null) {
      holder.current = null;
      return;
    }
    const run = host.run!;
    this.world.trace.line('', () => `${holder.id} goes on on ${host.id}`);
    holder.current = { host, run, session: run.node.session({ id: holder.id }) };
  }

  private apply(holder: Holder, then: () => void): void {
    const { world, rng, clients } = this;
    const { host, session } = holder.current!;
    const command = clients.command(false);
    const task = { holder, command, recorded: clients.histories.write(3_000 + holder.number, command) };
    const call = clients.begin(host, then, () => task.recorded.indeterminate());
    world.touch(host, host.run!);
    world.trace.line('', () => `${holder.id} on ${host.id}: ${command.op} ${command.key} #${command.id}`);
    session.apply(command as unknown as AnyCommand, { timeoutMs: rng.scaled(300, 8_000) }).then(
      (result) => call.settle(() => this.done(task, result as ApplyResult<Value | boolean>)),
      (error: RaftError) => call.settle(() => this.failed(task, error)),
    );
  }

  private done({ holder, command, recorded }: Task, { value, index }: ApplyResult<Value | boolean>): void {
    const { world, clients } = this;
    world.coverage.ok++;
    world.trace.line('', () => `${holder.id}: #${command.id} is entry ${index}`);
    clients.checkResult(command, index);
    clients.acknowledge(index);
    recorded.ok(value);
  }

  private failed(task: Task, error: RaftError): void {
    const { world, rng } = this;
    const { holder, command, recorded } = task;
    const { code, indeterminate, details } = error;
    world.trace.line('', () => `${holder.id}: #${command.id} ${code}${indeterminate ? ', maybe' : ''}`);
    if (code === 'RAFT_COMMAND_REJECTED') {
      if (command.op !== 'refuse') world.violate('results', `command ${command.id} was rejected although it is valid`);
      return;
    }
    const isOver = code === 'RAFT_SESSION_EXPIRED' || code === 'RAFT_SESSION_CONFLICT';
    if (isOver) holder.current = null;
    else if (!indeterminate && !expectedFailures.has(code)) {
      world.violate('typed failures', `a session failed with ${code} ${error.message}`);
    }
    if (!indeterminate) {
      world.coverage.failed++;
      recorded.failed();
      world.ledger.failed(command.id);
    } else if (typeof details.sequence === 'number' && rng.chance(0.6)) this.ask(task, details.sequence, maxRetries);
    else recorded.indeterminate();
  }

  /** Later, on any node, under the number that the error has named. */
  private ask(task: Task, sequence: number, left: number): void {
    const { world, rng, clients } = this;
    const { holder, command, recorded } = task;
    world.schedule(rng.scaled(10, 5_000), () => {
      const host = this.stopped || left === 0 ? null : clients.someHost();
      if (host === null) {
        recorded.indeterminate();
        return;
      }
      const call = clients.begin(
        host,
        () => {},
        () => this.ask(task, sequence, left - 1),
      );
      world.coverage.repeated++;
      world.touch(host, host.run!);
      world.trace.line('', () => `on ${host.id}: what became of #${command.id}, number ${sequence} of ${holder.id}?`);
      const options = { session: { id: holder.id, sequence }, timeoutMs: rng.scaled(300, 8_000) };
      host.run!.node.apply(command as unknown as AnyCommand, options).then(
        (result) => call.settle(() => this.done(task, result as ApplyResult<Value | boolean>)),
        (error: RaftError) =>
          call.settle(() => {
            world.trace.line('', () => `${holder.id}: number ${sequence} ${error.code}`);
            if (error.code === 'RAFT_COMMAND_REJECTED') return;
            if (error.code === 'RAFT_SESSION_EXPIRED') recorded.indeterminate();
            else this.ask(task, sequence, left - 1);
          }),
      );
    });
  }
}
