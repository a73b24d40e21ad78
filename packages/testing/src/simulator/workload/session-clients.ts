import type { ApplyResult, RaftError } from '@raft/core';
import type { Rng } from '../engine/random.js';
import { checkResultStored } from '../invariants/session-results.js';
import type { Host, World } from '../model.js';
import type { ClientContext } from './client-context.js';
import type { Recorded } from './histories.js';
import type { Command, Value } from './objects.js';

/** Attempts after which a client gives a command up. */
const maxAttempts = 12;

interface Client {
  readonly number: number;
  /** Replaced whenever the session expires. */
  id: string;
  sequence: number;
  /** The start of the last answered attempt. The session was alive at or after that time. */
  heardAt: number;
}

interface Task {
  readonly client: Client;
  readonly id: string;
  readonly sequence: number;
  readonly command: Command;
  readonly recorded: Recorded;
  attempts: number;
  /** An attempt had an unknown outcome: the command may be applied, now or later. */
  uncertain: boolean;
  /** The first answer. */
  answer: string | null;
  then(): void;
}

/**
 * Clients that number their commands and retry each on any node until they know its outcome. A command must be applied
 * once, and every attempt must get the same result.
 */
export class SessionClients {
  private readonly rng: Rng;
  private stopped = false;
  private sessions = 0;
  /** Sessions that a `ClientSession` has asked to open: that request may come late, and open them again. */
  private readonly opened = new Set<string>();
  /** Sessions known to have ended, with the last sequence number used before that. */
  private readonly ended = new Map<string, number>();

  constructor(
    private readonly world: World,
    private readonly clients: ClientContext,
  ) {
    this.rng = world.rng.stream('session clients');
  }

  start(): void {
    for (let number = 0; number < this.world.plan.sessionClients; number++) {
      this.next({ number, id: this.newId(), sequence: 0, heardAt: Number.NEGATIVE_INFINITY });
    }
  }

  stop(): void {
    this.stopped = true;
  }

  private newId(): string {
    return `session-${this.world.epoch}.${++this.sessions}`;
  }

  /** Some commands at once, and then a pause, now and then one that is long enough for the session to expire. */
  private next(client: Client): void {
    const { world, rng } = this;
    const thinkMs = world.plan.thinkMs * (rng.chance(0.05) ? 20 : 1);
    world.schedule(rng.exponential(thinkMs), () => {
      if (this.stopped) return;
      // The first one alone, because a `ClientSession` counts on from what it finds.
      let open = client.sequence > 0 && rng.chance(0.3) ? rng.int(2, 5) : 1;
      const done = (): void => {
        if (--open === 0) this.next(client);
      };
      for (let count = open; count > 0; count--) this.begin(client, done);
    });
  }

  private begin(client: Client, then: () => void): void {
    const { id } = client;
    const sequence = ++client.sequence;
    const command = this.clients.command(false);
    const recorded = this.clients.histories.write(2_000 + client.number, command);
    this.attempt({ client, id, sequence, command, recorded, attempts: 0, uncertain: false, answer: null, then });
  }

  private attempt(task: Task): void {
    const { world, rng, clients } = this;
    const host = clients.someHost();
    if (host === null) {
      this.again(task);
      return;
    }
    const { id, sequence, command } = task;
    const begunAt = world.now;
    if (++task.attempts > 1) world.coverage.repeated++;
    const call = clients.begin(
      host,
      () => {},
      () => {
        task.uncertain = true;
        this.again(task);
      },
    );
    world.trace.line('', () => `${id} on ${host.id}: number ${sequence}, ${command.op} ${command.key} #${command.id}`);
    world.touch(host, host.run!);
    this.apply(host, task, rng.scaled(300, 8_000)).then(
      (result) =>
        call.settle(() => {
          const answer = result as ApplyResult<Value | boolean>;
          checkResultStored(host, answer.index);
          this.answered(task, begunAt, answer);
        }),
      (error: RaftError) => call.settle(() => this.failed(task, begunAt, error)),
    );
  }

  /** By number, or as the first command of a `ClientSession`, whose number is 1. */
  private apply(host: Host, { id, sequence, command, attempts }: Task, timeoutMs: number): Promise<unknown> {
    const { node } = host.run!;
    if (sequence === 1 && attempts === 1 && this.rng.chance(0.5)) {
      this.opened.add(id);
      return node.session({ id }).apply(command, { timeoutMs });
    }
    return node.apply(command, { session: { id, sequence }, timeoutMs });
  }

  private answered(task: Task, begunAt: number, { value, index, term }: ApplyResult<Value | boolean>): void {
    const { world, clients } = this;
    const { id, sequence, command, recorded } = task;
    this.heard(task, begunAt);
    const answer = JSON.stringify({ value, index, term });
    world.trace.line('', () => `${id}: number ${sequence} is entry ${index}`);
    if (task.answer === null) {
      world.coverage.ok++;
      clients.checkResult(command, index);
      clients.acknowledge(index);
      recorded.ok(value);
    }
    this.settled(task, answer);
  }

  /** The session was alive at some time after the attempt began. */
  private heard({ client, id, sequence }: Task, begunAt: number): void {
    if (sequence > (this.ended.get(id) ?? sequence)) {
      this.world.violate('sessions stay ended', `number ${sequence} of ${id} was carried out after it had expired`);
    }
    if (client.id === id) client.heardAt = Math.max(client.heardAt, begunAt);
  }

  /** Every attempt must get the same result. Sometimes a client retries although it already has one. */
  private settled(task: Task, answer: string): void {
    const { world, rng } = this;
    if (task.answer !== null && task.answer !== answer) {
      const what = `number ${task.sequence} of ${task.id} was answered with ${task.answer} and then with ${answer}`;
      world.violate('same answer', what);
    }
    if (task.answer !== null) world.coverage.answeredAgain++;
    task.answer = answer;
    if (rng.chance(0.15)) this.again(task);
    else task.then();
  }

  private failed(task: Task, begunAt: number, error: RaftError): void {
    const { world } = this;
    const { id, sequence, command } = task;
    world.trace.line('', () => `${id}: number ${sequence} ${error.code}${error.indeterminate ? ', maybe' : ''}`);
    if (error.indeterminate) task.uncertain = true;
    switch (error.code) {
      case 'RAFT_COMMAND_REJECTED':
        this.heard(task, begunAt);
        if (command.op !== 'refuse') {
          world.violate('results', `command ${command.id} was rejected although it is valid`);
        }
        this.settled(task, JSON.stringify(error.details));
        return;
      case 'RAFT_SESSION_EXPIRED':
        if (error.indeterminate) task.uncertain = true;
        this.expired(task);
        return;
      case 'RAFT_SESSION_CONFLICT':
        world.violate('typed failures', `a command of a session failed with ${error.code} ${error.message}`);
        return;
      default:
        if (task.answer !== null || task.uncertain) this.again(task);
        else {
          world.ledger.notDone(command.id);
          if (this.rng.chance(0.2)) this.notDone(task);
          else this.again(task);
        }
    }
  }

  /** Every attempt was definitely rejected, so the command must never be applied. */
  private notDone({ command, recorded, then }: Task): void {
    recorded.failed();
    this.world.ledger.failed(command.id);
    then();
  }

  /** An unknown outcome stays unknown; a command that was never sent is certainly not applied. */
  private expired(task: Task): void {
    const { world } = this;
    const { client, id, recorded } = task;
    world.coverage.sessionsExpired++;
    const { sessionTtlMs } = world.plan.tuning;
    if (!world.plan.faults.includes('clocks') && world.now - client.heardAt < sessionTtlMs) {
      world.violate('sessions live on', `${id} has expired ${world.now - client.heardAt} ms after it was heard of`);
    }
    if (client.id === id && this.insists(client)) this.ended.set(id, client.sequence);
    else if (client.id === id) {
      client.id = this.newId();
      client.sequence = 0;
      client.heardAt = Number.NEGATIVE_INFINITY;
    }
    if (task.answer === null && !task.uncertain) {
      this.notDone(task);
      return;
    }
    if (task.answer === null) recorded.indeterminate();
    task.then();
  }

  /** Every third client sends one more command in a session that has ended. It must not be applied. */
  private insists({ number, id, heardAt }: Client): boolean {
    return number % 3 === 2 && Number.isFinite(heardAt) && !this.opened.has(id) && !this.ended.has(id);
  }

  /** Retries later on any node. If time or attempts run out, the outcome stays unknown. */
  private again(task: Task): void {
    const { world, rng } = this;
    world.schedule(rng.scaled(10, 5_000), () => {
      if (!this.stopped && task.attempts < maxAttempts) {
        this.attempt(task);
        return;
      }
      if (task.answer === null) task.recorded.indeterminate();
      task.then();
    });
  }
}
