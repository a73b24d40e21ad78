import type { HealthCheck, HealthFinding, HealthProbe } from '../../api/health.js';
import type { Clock } from '../../contracts/clock.js';

export interface ProbeRun {
  readonly name: string;
  readonly probe: HealthProbe;
  readonly clock: Clock;
  readonly timeoutMs: number;
  /** Aborts when the node stops. */
  readonly signal: AbortSignal;
}

/** Runs one check until it finishes, times out or the node stops. Never rejects. */
export async function runProbe(run: ProbeRun): Promise<HealthCheck | null> {
  const { name, clock } = run;
  const startedAt = clock.now();
  const finding = await find(run);
  if (finding === null) return null;
  const { level, message, nextStep = null } = finding;
  const times = { durationMs: clock.now() - startedAt, checkedAt: clock.wallNow() };
  return { name, healthy: level !== 'unhealthy', level, message, nextStep, ...times };
}

/** The abort reason, shared because creating an error costs more than most checks. */
const over = new Error('the health check has ended');

async function find({ probe, clock, timeoutMs, signal }: ProbeRun): Promise<HealthFinding | null> {
  const own = new AbortController();
  const end = (): void => own.abort(over);
  const timer = clock.setTimer(end, timeoutMs);
  signal.addEventListener('abort', end, { once: true });
  const late = new Promise<HealthFinding>((resolve) => {
    const message = `the check timed out after ${timeoutMs} ms`;
    own.signal.addEventListener('abort', () => resolve({ level: 'unhealthy', message }), { once: true });
  });
  try {
    // A check written in JavaScript may return undefined, which counts as null.
    return (await Promise.race([late, probe({ signal: own.signal })])) ?? null;
  } catch (error) {
    return { level: 'unhealthy', message: error instanceof Error ? error.message : String(error) };
  } finally {
    timer.cancel();
    signal.removeEventListener('abort', end);
    end();
  }
}
