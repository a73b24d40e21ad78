import { type Clock, type ConsensusMessage, RaftError, type Timer, type Transport } from '@raft/base';
import { isMethod } from '@raft/base/internal';
import type { Replica } from '../../consensus/replica.js';
import type { Effects, LogWrite, ReplicaEvent } from '../../consensus/state/effects.js';
import type { Time } from '../../consensus/state/options.js';
import type { PeerIdentity } from '../../consensus/state/peer-identity.js';
import type { DurableLog, Salvage } from '../../disk/durable-log.js';
import type { StoredSnapshot } from '../../disk/snapshot-store.js';

/** What the driver delegates: everything except sending, writing and time. */
export interface DriverHooks {
  /**
   * Submits waiting proposals and reads to the replica. Called at each flush, just before the replica's effects are
   * collected.
   */
  feed(time: Time): void;
  /** The stored snapshot that `write` installs. */
  installing(write: LogWrite): StoredSnapshot | null;
  readonly salvage: Salvage;
  /** The write is durable, after this many milliseconds. */
  written(write: LogWrite, durationMs: number): void;
  /**
   * Executes the effects other than messages, log writes and events. Entries are applied up to the argument `applyTo`,
   * which replaces `effects.applyTo` and is 0 if applying is postponed.
   */
  carryOut(effects: Effects, applyTo: number): void;
  /** The entries up to `index` are committed and durable. */
  applyTo(index: number): void;
  event(event: ReplicaEvent): void;
  failed(error: RaftError): void;
}

/** The time of one input. The wall clock is read on demand, because only a leader's append needs it. */
class CurrentTime implements Time {
  readonly now: number;

  constructor(private readonly clock: Clock) {
    this.now = clock.now();
  }

  get wall(): number {
    return this.clock.wallNow();
  }
}

/**
 * A node's main loop. Inputs change the replica at once. At the end of each event-loop iteration, or after an urgent
 * message, `flush` drains the effects and executes them: send, write, apply. One write is in flight at a time, and later
 * changes are batched into the next.
 */
export class Driver {
  private scheduled = false;
  /** True while `flush` runs. A transport that delivers synchronously may call `receive` during that time. */
  private isFlushing = false;
  /**
   * Allows one early flush per event-loop iteration. Without this limit, sequential writes over an in-process transport
   * would starve the event loop.
   */
  private mayFlushEarly = true;
  private stopped = false;
  private timer: Timer | null = null;
  private timerAt = Number.POSITIVE_INFINITY;
  private writing: Promise<void> | null = null;
  /** The index up to which entries could be applied, as of the last flush that sent messages. */
  private appliesTo = 0;
  /** The index up to which entries could be applied, as of the last flush. */
  private drainedTo = 0;

  constructor(
    readonly replica: Replica,
    private readonly durable: DurableLog,
    private readonly transport: Transport,
    private readonly clock: Clock,
    private readonly hooks: DriverHooks,
  ) {}

  time(): Time {
    return new CurrentTime(this.clock);
  }

  receive(from: PeerIdentity, message: ConsensusMessage): void {
    const { replica } = this;
    const time = this.time();
    if (!this.changed(() => replica.receive(from, message, time))) return;
    if (this.isFlushing || replica.writes.writing || !this.isUrgent(message)) {
      this.wake();
      return;
    }
    this.flush(time);
    if (message.type === 'appendResponse' && this.mayFlushEarly) void Promise.resolve().then(this.awaitCallers);
  }

  /**
   * Schedules `flushEarly` after the callers whose promises a commit has resolved. The first `nextTick` runs after all
   * microtasks, and so after those callers. The second lets a server send them their results first.
   */
  private readonly awaitCallers = (): void => process.nextTick(process.nextTick, this.flushEarly);

  /**
   * Flushes the commands that callers have submitted right after a commit, without waiting for the end of this
   * event-loop iteration.
   */
  private readonly flushEarly = (): void => {
    if (!this.scheduled || !this.mayFlushEarly) return;
    this.mayFlushEarly = false;
    this.flush();
  };

  /**
   * Whether to flush at once: after an acknowledgement that may commit, or an append of a single entry. A caller waits
   * for each, and batching gains nothing.
   */
  private isUrgent(message: ConsensusMessage): boolean {
    if (message.type === 'appendResponse') return message.accepted && message.index > this.replica.commit;
    if (message.type !== 'appendRequest' || this.scheduled) return false;
    return message.commit === message.prevIndex && message.blocks.at(-1)?.lastIndex === message.prevIndex + 1;
  }

  /** Changes the replica now; the effects follow at the end of this event-loop iteration. */
  input(change: () => void): void {
    if (this.changed(change)) this.wake();
  }

  private changed(change: () => void): boolean {
    if (this.stopped) return false;
    try {
      change();
      return true;
    } catch (error) {
      this.fail(error);
      return false;
    }
  }

  /** Processes overdue deadlines now, so that a node that was paused notices before it responds. */
  catchUp(): void {
    const time = this.time();
    if (time.now >= this.replica.deadline) this.input(() => this.replica.tick(time));
  }

  /** Schedules a flush at the end of this event-loop iteration. */
  readonly wake = (): void => {
    if (this.scheduled || this.stopped) return;
    this.scheduled = true;
    this.clock.defer(this.flushIfDue);
  };

  /** Takes no more inputs; resolves when the write in flight has settled. */
  async stop(): Promise<void> {
    this.stopped = true;
    this.timer?.cancel();
    await this.writing;
  }

  private readonly flushIfDue = (): void => {
    this.mayFlushEarly = true;
    if (this.scheduled) this.flush();
  };

  private flush(time: Time = this.time()): void {
    this.scheduled = false;
    if (this.stopped) return;
    try {
      if (time.now >= this.replica.deadline) this.replica.tick(time);
      this.isFlushing = true;
      this.hooks.feed(time);
      this.carryOut(this.replica.drain());
      this.isFlushing = false;
    } catch (error) {
      this.fail(error);
      return;
    }
    this.armTimer();
  }

  private carryOut(effects: Effects): void {
    for (const { to, message } of effects.messages) this.transport.send(to, message);
    const appliesAfterSending = this.write(effects);
    if (effects.events.length > 0) for (const event of effects.events) this.hooks.event(event);
    const appliesLater = this.acknowledgesFirst(effects);
    this.hooks.carryOut(effects, appliesLater || appliesAfterSending ? 0 : effects.applyTo);
    if (effects.again || (appliesLater && effects.applyTo !== this.drainedTo)) this.wake();
    this.drainedTo = effects.applyTo;
  }

  /**
   * Whether a follower defers applying to the next flush, so that applying does not delay its acknowledgement. With a
   * synchronous storage, the write that it just began is already done, and the next flush acknowledges it. A flush that
   * sends messages defers nothing, so that a busy follower still applies entries.
   */
  private acknowledgesFirst({ write, messages }: Effects): boolean {
    return write !== null && messages.length === 0 && this.replica.leadership === null;
  }

  /**
   * Starts the log write, if there is one. Outgoing messages are sent first, so that the peers' disks work in parallel
   * with this one. Returns true if applying entries is postponed until the transport has sent them.
   */
  private write({ write, messages, applyTo }: Effects): boolean {
    const hasSent = messages.length > 0;
    const hasMoreToApply = applyTo !== this.appliesTo;
    if (hasSent) this.appliesTo = applyTo;
    if (write === null) return hasSent && hasMoreToApply && this.sendBeforeApplying(applyTo);
    const installing = this.hooks.installing(write);
    const begin = (): void => {
      if (!this.stopped) this.persist(write, installing);
    };
    if (hasSent && isMethod(this.transport.flush)) this.transport.flush(begin);
    else begin();
    return false;
  }

  /**
   * A transport may put off sending until the next event-loop iteration. A follower then applies after the send, so
   * that its state machine does not delay the acknowledgement. Returns true if it does.
   */
  private sendBeforeApplying(applyTo: number): boolean {
    if (!isMethod(this.transport.flush)) return false;
    let isSent = false;
    let isWaiting = false;
    this.transport.flush(() => {
      isSent = true;
      if (isWaiting) this.changed(() => this.hooks.applyTo(applyTo));
    });
    isWaiting = !isSent && this.replica.leadership === null;
    return isWaiting;
  }

  private persist(write: LogWrite, installing: StoredSnapshot | null): void {
    const startedAt = this.clock.now();
    this.writing = this.durable.write(write, installing, this.hooks.salvage).then(
      () => {
        this.writing = null;
        const time = this.time();
        const isDone = this.changed(() => {
          this.replica.persisted(write.id, time);
          this.hooks.written(write, time.now - startedAt);
        });
        if (!isDone) return;
        // A follower sends its held messages at once. A leader first reads the acknowledgements that arrived meanwhile.
        if (this.replica.leadership === null) this.flush(time);
        else this.wake();
      },
      (error: unknown) => {
        this.writing = null;
        this.fail(RaftError.from(error, 'RAFT_STORAGE_FAILED'));
      },
    );
  }

  /**
   * Sets the timer for the replica's next deadline. The timer only schedules a flush, so that messages that arrived
   * meanwhile are processed before the deadline is checked.
   */
  private armTimer(): void {
    const at = this.replica.deadline;
    if (at === this.timerAt && this.timer !== null) return;
    // A later deadline needs no new timer: the old one fires, finds nothing due, and is re-armed.
    if (at > this.timerAt && this.timer !== null) return;
    this.timer?.cancel();
    this.timerAt = at;
    this.timer = this.clock.setTimer(
      () => {
        this.timer = null;
        this.timerAt = Number.POSITIVE_INFINITY;
        this.wake();
      },
      Math.max(0, at - this.clock.now()),
    );
  }

  private fail(error: unknown): void {
    if (this.stopped) return;
    this.stopped = true;
    this.timer?.cancel();
    this.hooks.failed(RaftError.from(error));
  }
}
