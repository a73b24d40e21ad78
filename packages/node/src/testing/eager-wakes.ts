import type { EntryContext } from '@raft/core';
import { MapWithMachines } from '../machines/map-with-machines.js';

/** Ends the repetitions for a state machine whose `onWake` never moves its wake time. */
const mostRepeats = 1_000;

/**
 * The state machine of a test cluster, which is woken again at once while work remains, as when more jobs fall due than
 * one wake-up handles.
 *
 * A leader serves the same wake time only once per heartbeat, and a test cluster's heartbeat is an hour. So each
 * repetition reports a time that is a millisecond earlier, which is just as due.
 */
export class EagerWakes extends MapWithMachines {
  #served: number | undefined;
  #repeats = 0;
  /** The repetitions in which a definition ran timers. They always make progress, so they have no limit. */
  #ofTimers = 0;

  get #mostRepeats(): number {
    return mostRepeats + this.#ofTimers;
  }

  /** Whether the last wake-up has left work that is due. */
  get isBehind(): boolean {
    return this.#served !== undefined && this.#repeats < this.#mostRepeats && super.nextWakeTime() === this.#served;
  }

  override nextWakeTime(): number | undefined {
    const time = super.nextWakeTime();
    return time !== undefined && time === this.#served ? time - this.#repeats : time;
  }

  override onWake(entry: EntryContext): Promise<void> {
    const time = super.nextWakeTime();
    if (time !== this.#served) this.#ofTimers = 0;
    if (this.hasTimersAt(entry.clusterTime)) this.#ofTimers++;
    this.#repeats = time === this.#served ? Math.min(this.#mostRepeats, this.#repeats + 1) : 1;
    this.#served = time;
    return super.onWake(entry);
  }
}
