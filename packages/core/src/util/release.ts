import type { Clock } from '@raft/base';
import { settlesWithin } from '@raft/base/internal';

/**
 * How long a stop waits for a call of the transport before it releases the rest. A few such waits fit
 * into the 10 s that supervisors commonly allow.
 */
const releaseWithinMs = 2_000;

/** Calls a method of a user's part, which may throw or return no promise, and ignores its failure. */
export async function ignoringFailure(release: () => unknown): Promise<void> {
  try {
    await release();
  } catch {
    // The caller has a more important error, or nobody to report this one to.
  }
}

/** Like `ignoringFailure`, but resolves with false if the call is still pending after `limitMs`. */
export function endsInTime(release: () => unknown, clock: Clock, limitMs = releaseWithinMs): Promise<boolean> {
  return settlesWithin(limitMs, ignoringFailure(release), clock);
}
