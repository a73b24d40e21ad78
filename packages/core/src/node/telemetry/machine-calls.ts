import type { NodeContext } from '../context/context.js';
import { type CallKind, describe, type MachineCall } from './machine-call.js';
import { SlowCalls, slowCallMs } from './slow-calls.js';

/** From this time on, a call that has not returned is named. */
export const stuckMs = 5_000;
/** From this time on, a call that handles the whole state is taken to hang. */
export const hangsMs = 60_000;
const rememberedMs = 3_600_000;

export class PendingCall {
  isLogged = false;
  hasEnded = false;
  /** The links of the list of pending calls. A `Set` would make every asynchronous query several times as costly. */
  older: PendingCall | null = null;
  newer: PendingCall | null = null;

  constructor(
    readonly kind: CallKind,
    readonly startedAt: number,
    /** Called only for a slow call, because it may decode the request again. */
    private readonly details: () => Omit<MachineCall, 'kind'>,
  ) {}

  get call(): MachineCall {
    return { kind: this.kind, ...this.details() };
  }

  /** Whether it handles one entry or query, and not the whole state. */
  get isRequest(): boolean {
    return this.kind === 'command' || this.kind === 'query' || this.kind === 'entry';
  }

  describe(now: number): string {
    return `${describe(this.call)} has not returned for ${Math.round((now - this.startedAt) / 1_000)} s`;
  }
}

/** Tracks the asynchronous calls of the state machine that have not returned, so that the node can say what it waits for. */
export class MachineCalls {
  readonly slow: SlowCalls;
  #oldest: PendingCall | null = null;
  #newest: PendingCall | null = null;
  readonly #longest = new Map<CallKind, { readonly ms: number; readonly until: number }>();

  constructor(private readonly context: Pick<NodeContext, 'clock' | 'logger'>) {
    this.slow = new SlowCalls(context);
  }

  /** Call it when the state machine has returned a promise. Returns the function that ends the call; further calls do nothing. */
  begin(kind: CallKind, startedAt: number, details: () => Omit<MachineCall, 'kind'> = () => ({})): () => void {
    const { clock } = this.context;
    const pending = new PendingCall(kind, startedAt, details);
    const blockedMs = clock.now() - startedAt;
    this.#link(pending);
    return () => {
      if (pending.hasEnded) return;
      this.#unlink(pending);
      const now = clock.now();
      const ms = now - startedAt;
      if (ms < slowCallMs) return;
      if (ms >= this.longestMs(kind, now)) this.#longest.set(kind, { ms, until: now + rememberedMs });
      if (pending.isRequest) this.slow.add(pending.call, ms, blockedMs);
    };
  }

  #link(pending: PendingCall): void {
    pending.older = this.#newest;
    if (this.#newest === null) this.#oldest = pending;
    else this.#newest.newer = pending;
    this.#newest = pending;
  }

  #unlink(pending: PendingCall): void {
    const { older, newer } = pending;
    if (older === null) this.#oldest = newer;
    else older.newer = newer;
    if (newer === null) this.#newest = older;
    else newer.older = older;
    pending.older = pending.newer = null;
    pending.hasEnded = true;
  }

  /** Waits for a call that handles the whole state. */
  async track<T>(kind: CallKind, result: T | PromiseLike<T>): Promise<T> {
    const end = this.begin(kind, this.context.clock.now());
    try {
      return await result;
    } finally {
      end();
    }
  }

  oldest(isWanted: (kind: CallKind) => boolean = () => true): PendingCall | null {
    let pending = this.#oldest;
    while (pending !== null && !isWanted(pending.kind)) pending = pending.newer;
    return pending;
  }

  /** The call that has kept entries from being applied for `stuckMs`, or would. */
  stuck(now: number): PendingCall | null {
    const pending = this.oldest((kind) => kind !== 'stream');
    return pending !== null && now - pending.startedAt >= stuckMs ? pending : null;
  }

  /** The longest time after which a call of this kind has returned in the last hour. */
  longestMs(kind: CallKind, now: number): number {
    const longest = this.#longest.get(kind);
    return longest !== undefined && now < longest.until ? longest.ms : 0;
  }

  /** Logs each stuck call once. Queries are left to their reads, which end at a deadline. */
  poll(now: number): void {
    this.slow.poll(now);
    for (let pending = this.#oldest; pending !== null; pending = pending.newer) {
      const ms = Math.round(now - pending.startedAt);
      if (pending.kind === 'query' || pending.isLogged || ms < (pending.isRequest ? stuckMs : hangsMs)) continue;
      pending.isLogged = true;
      this.context.logger.warn({ ...pending.call, ms }, 'a call of the state machine has not returned');
    }
  }
}
