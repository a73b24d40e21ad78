import type { Clock, Timer } from '../../../src/index.js';
import { clock } from './clock.js';

/** The virtual clock of the tests, with a count of the timers that were set through this instance. */
export class CountingClock implements Clock {
  armed = 0;
  now = (): number => clock.now();
  wallNow = (): number => clock.wallNow();
  defer = (callback: () => void): void => clock.defer(callback);

  setTimer(callback: () => void, delayMs: number): Timer {
    let live = true;
    const end = (): void => {
      if (live) this.armed--;
      live = false;
    };
    this.armed++;
    const timer = clock.setTimer(() => {
      end();
      callback();
    }, delayMs);
    return {
      cancel: () => {
        end();
        timer.cancel();
      },
    };
  }
}
