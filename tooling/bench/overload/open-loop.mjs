/** Calls that arrive at a fixed rate, whether or not earlier ones have ended. `go/spike.go` does the same. */
import { setTimeout as sleep } from 'node:timers/promises';

/**
 * @typedef {{ perSecond: number, durationMs: number }} Phase
 * @typedef {{ spike: Phase, calm: Phase, timeoutMs: number, bytes: number }} SpikePlan
 *
 * @typedef {object} Outcomes
 * @property {number} sent the calls of the spike
 * @property {number} rejected those of them that failed and had no effect
 * @property {number} unknown those that may have been applied, or succeeded only after their timeout
 * @property {number} served the timely successes from one timeout after the spike's start, when queues are full, to its end
 * @property {number} recoveryMs from the spike's end to the start of the last call that was not served
 */

/** The process must also read answers, so a sender that is behind catches up in steps. */
const maxBurst = 2_000;

/** @param {SpikePlan} plan @param {(number: number) => Promise<unknown>} call @returns {Promise<Outcomes>} */
export async function runSpike({ spike, calm, timeoutMs }, call) {
  const outcomes = { sent: 0, rejected: 0, unknown: 0, served: 0, recoveryMs: 0 };
  const beganAt = performance.now();
  const now = () => performance.now() - beganAt;
  let pending = 0;

  /** @param {number} number @param {boolean} isInSpike */
  function send(number, isInSpike) {
    const sentAt = now();
    /** @param {'served' | 'rejected' | 'unknown'} outcome */
    const note = (outcome) => {
      pending--;
      if (outcome === 'served') outcomes.served += Number(now() >= timeoutMs && now() < spike.durationMs);
      else if (isInSpike) outcomes[outcome]++;
      else outcomes.recoveryMs = Math.max(outcomes.recoveryMs, sentAt - spike.durationMs);
    };
    pending++;
    if (isInSpike) outcomes.sent++;
    call(number).then(
      () => note(now() - sentAt <= timeoutMs ? 'served' : 'unknown'),
      (error) => note(error.indeterminate === false ? 'rejected' : 'unknown'),
    );
  }

  for (const phase of [spike, calm]) {
    const from = now();
    for (let sent = 0; now() - from < phase.durationMs; await sleep(1)) {
      const due = Math.min(sent + maxBurst, ((now() - from) * phase.perSecond) / 1_000);
      while (sent < due) send(sent++, phase === spike);
    }
  }
  while (pending > 0) await sleep(10);
  return outcomes;
}
