import { realNow, setTimer } from '../time/client-timers.js';
import { Names } from './names.js';

/** The names of a client. Its timers do not keep the process alive. */
export function clientNames(): Names {
  return new Names({ clock: { now: realNow, setTimer }, retryMs: 250 });
}
