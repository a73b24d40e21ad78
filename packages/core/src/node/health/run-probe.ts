import type { Clock, HealthCheck, HealthFinding, HealthLevel, HealthProbe } from '@raft/base';
import { RaftError } from '@raft/base';
import { shown } from '@raft/base/internal';

/** A round leaves out a built-in check whose `applies` is false, so that it costs the nodes without its feature nothing. */
export type BuiltInProbe = HealthProbe & { readonly applies?: () => boolean };

export interface ProbeRun {
  readonly name: string;
  readonly probe: HealthProbe;
  readonly isCustom: boolean;
  readonly clock: Clock;
  readonly timeoutMs: number;
  /** Aborts when the result is no longer wanted. */
  readonly signal: AbortSignal;
}

/** Runs one check until it finishes, times out or is aborted. Never rejects. */
export async function runProbe(run: ProbeRun): Promise<HealthCheck | null> {
  const { name, isCustom, clock } = run;
  const startedAt = clock.now();
  const finding = await find(run);
  if (finding === null) return null;
  const { level, message, nextStep = null } = finding;
  const times = { durationMs: clock.now() - startedAt, checkedAt: clock.wallNow() };
  return { name, healthy: level !== 'unhealthy', level, message, nextStep, ...times, ...(isCustom && { isCustom }) };
}

const levels: readonly unknown[] = ['healthy', 'degraded', 'unhealthy'] satisfies HealthLevel[];
const shapeAdvice = "return null, or { level: 'healthy' | 'degraded' | 'unhealthy', message }";

/**
 * Converts a probe's result to a finding. A probe written in JavaScript may return anything, but metrics and reports
 * need a known level and a string as the message.
 */
function findingOf(result: unknown): HealthFinding | null {
  if (result === null || result === undefined) return null;
  if (result === true) return { level: 'healthy', message: 'healthy' };
  const { level, healthy, message, nextStep } = Object(result);
  const text = message === undefined || message === null ? undefined : shown(message);
  if (levels.includes(level)) return { level, message: text ?? level, ...(nextStep && { nextStep: shown(nextStep) }) };
  // `false` counts only as degraded, because a probe such as `() => isLow && finding` returns it when all is well.
  // Other results without a `level` or `healthy: false` count as healthy, so that a probe such as
  // `() => database.ping()` passes.
  const isDoubtful = result === false || level !== undefined;
  return {
    level: healthy === false ? 'unhealthy' : isDoubtful ? 'degraded' : 'healthy',
    message: text ?? 'the check has returned no valid level',
    nextStep: `make the check ${shapeAdvice}`,
  };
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
    return findingOf(await Promise.race([late, probe({ signal: own.signal })]));
  } catch (error) {
    return { level: 'unhealthy', message: RaftError.from(error).message };
  } finally {
    timer.cancel();
    signal.removeEventListener('abort', end);
    end();
  }
}
