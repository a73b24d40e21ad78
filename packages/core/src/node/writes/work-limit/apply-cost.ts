import type { CommandNeeds } from '@raft/base/internal';

/** The short mean covers the last 50 ms of work, so it rises at once when commands become costly. */
const shortMs = 50;
/**
 * After this much work or this many commands, the long mean halves the weight of its commands. It covers enough commands
 * to include a rare costly one, such as one in 500.
 */
const long = { ms: 4_000, count: 2_000 };
/** The cost of a kind of command counts as known once this many commands of a first burst are measured. */
const leastCount = 16;
const leastMs = 0.001;

class Sample {
  totalMs = 0;
  count = 0;

  get meanMs(): number {
    return this.count === 0 ? 0 : this.totalMs / this.count;
  }

  add(ms: number, count: number): void {
    this.totalMs += ms;
    this.count += count;
  }

  scale(factor: number): void {
    this.totalMs *= factor;
    this.count *= factor;
  }
}

/** Estimates how long the state machine takes for one command of a kind. */
export class ApplyCost {
  /** How many commands of this kind the node has in the log. */
  unapplied = 0;
  isKnown = false;
  readonly #short = new Sample();
  #long = new Sample();
  #sinceMark = new Sample();

  constructor(readonly isOfRetries = false) {}

  get ms(): number {
    return Math.max(leastMs, this.#short.meanMs, this.#long.meanMs);
  }

  get msSinceMark(): number {
    return this.#sinceMark.totalMs;
  }

  /** Adds a measurement: `count` commands have together taken `ms`. */
  add(ms: number, count = 1): void {
    if (this.#short.totalMs >= shortMs || this.#short.count >= long.count) this.#short.scale(0);
    if (this.#long.totalMs >= long.ms || this.#long.count >= long.count) this.#long.scale(0.5);
    this.#short.add(ms, count);
    this.#long.add(ms, count);
    this.#sinceMark.add(ms, count);
    this.isKnown ||= this.unapplied === 0 || this.#long.count >= leastCount || this.#long.totalMs >= shortMs;
  }

  mark(): void {
    this.#sinceMark.scale(0);
  }

  /** Forgets the commands before the mark, if any has followed it. */
  restartAtMark(): void {
    if (this.#sinceMark.count === 0) return;
    this.#short.scale(0);
    this.#long = this.#sinceMark;
    this.#sinceMark = new Sample();
  }
}

/** The cost of each state machine and command type that the code declares. All other commands are of one kind. */
export class ApplyCosts {
  readonly #undeclared = new ApplyCost();
  readonly #byPart = new Map<string, Map<string | undefined, ApplyCost>>();
  readonly #ofRetries = new Map<ApplyCost, ApplyCost>();
  readonly all: ApplyCost[] = [this.#undeclared];

  /**
   * After a failover, all commands of a kind may be clients' retries. They get an estimate of their own until the kind is
   * measured, so that duplicates cannot make new commands seem cheap.
   */
  of(needs: number | CommandNeeds, isRetry: boolean): ApplyCost {
    const kind = this.#ofKind(needs);
    if (!isRetry || kind.isKnown) return kind;
    if (!this.#ofRetries.has(kind)) this.#ofRetries.set(kind, this.#added(new ApplyCost(true)));
    return this.#ofRetries.get(kind)!;
  }

  #added(cost: ApplyCost): ApplyCost {
    this.all.push(cost);
    return cost;
  }

  #ofKind(needs: number | CommandNeeds): ApplyCost {
    if (typeof needs === 'number') return this.#undeclared;
    const { part, type } = needs;
    if (!this.#byPart.has(part)) this.#byPart.set(part, new Map());
    const byType = this.#byPart.get(part)!;
    if (!byType.has(type)) byType.set(type, this.#added(new ApplyCost()));
    return byType.get(type)!;
  }
}
