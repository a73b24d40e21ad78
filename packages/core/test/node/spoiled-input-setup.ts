import { anyValues } from '../../../../tooling/vitest/spoil.ts';
import { clock } from './support/clock.js';
import { timeoutMs } from './support/valid-calls.js';

export const tuning = {
  ...{ heartbeatIntervalMs: 100, electionTimeoutMinMs: 500, electionTimeoutMaxMs: 1_000 },
  ...{ applyTimeoutMs: timeoutMs, readTimeoutMs: timeoutMs, membershipTimeoutMs: timeoutMs },
};
export const options = { values: anyValues, draws: 1 };

/** Resolves with the error of the call, or with `late` after several of its timeouts. */
export async function endOf(call) {
  let timer;
  const late = new Promise((resolve) => {
    timer = clock.setTimer(() => resolve('late'), 10 * timeoutMs);
  });
  const ended = (async () => void (await call()))().catch((error) => error);
  return Promise.race([ended, late]).finally(() => timer.cancel());
}
