import type { Clock, Timer } from '@raft/base';

/** An answer usually arrives sooner, so even a late acknowledgement seldom costs an extension. */
const leastWaitMs = 100;

/**
 * Extends a claim that no worker renews, until the result is disposed of. An acknowledgement that waits in an
 * overloaded cluster would otherwise arrive after its job was delivered again. `extend` resolves to false if the claim is lost.
 */
export function keepClaim(clock: Clock, expiresAt: () => number, extend: () => Promise<boolean>): Disposable {
  let timer: Timer | undefined;
  let isNeeded = true;
  const schedule = (mayBeValid: boolean): void => {
    const leftMs = expiresAt() - clock.now();
    if (!isNeeded || !mayBeValid || leftMs <= 0) return;
    timer = clock.setTimer(() => void extend().then(schedule, () => schedule(true)), Math.max(leastWaitMs, leftMs / 3));
  };
  schedule(true);
  return {
    [Symbol.dispose]() {
      isNeeded = false;
      timer?.cancel();
    },
  };
}
