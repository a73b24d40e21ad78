import type { CommandNeeds } from '../../contracts/machine-hooks.js';

/** A sample ends when its commands have taken `actual`, or were expected to take `expected`. */
const sampleMs = { actual: 50, expected: 250 };
/** The most that one sample lowers the estimate by. A run of cheap commands may be only a gap between costly ones. */
const maxFall = 4;
/** So many commands of a first burst show what their kind costs. */
const leastCount = 16;
const leastMs = 0.001;

/** Estimates how long the state machine takes for one command of a kind. */
export class ApplyCost {
  ms = leastMs;
  /** How many commands of this kind the node has in the log. */
  unapplied = 0;
  isKnown = false;
  #hasSample = false;
  #count = 0;
  #totalMs = 0;

  add(ms: number): void {
    this.#totalMs += ms;
    const meanMs = Math.max(leastMs, this.#totalMs / ++this.#count);
    if (!this.#hasSample) this.ms = meanMs;
    this.isKnown ||= this.unapplied === 0 || this.#count >= leastCount || this.#totalMs >= sampleMs.actual;
    if (this.#totalMs < sampleMs.actual && this.#count * this.ms < sampleMs.expected) return;
    this.ms = Math.max(meanMs, this.ms / maxFall);
    this.#hasSample = true;
    this.#count = 0;
    this.#totalMs = 0;
  }
}

/** The cost of each state machine and command type that the code declares. All other commands are of one kind. */
export class ApplyCosts {
  readonly #undeclared = new ApplyCost();
  readonly #byPart = new Map<string, Map<string | undefined, ApplyCost>>();
  readonly all: ApplyCost[] = [this.#undeclared];

  of(needs: number | CommandNeeds): ApplyCost {
    if (typeof needs === 'number') return this.#undeclared;
    const { part, type } = needs;
    if (!this.#byPart.has(part)) this.#byPart.set(part, new Map());
    const byType = this.#byPart.get(part)!;
    if (!byType.has(type)) {
      const cost = new ApplyCost();
      byType.set(type, cost);
      this.all.push(cost);
    }
    return byType.get(type)!;
  }
}
