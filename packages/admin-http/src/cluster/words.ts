export function duration(ms: number): string {
  if (ms < 1_000) return `${Math.round(ms)} ms`;
  if (ms < 10_000) return `${(ms / 1_000).toFixed(1)} s`;
  if (ms < 120_000) return `${Math.round(ms / 1_000)} s`;
  return ms < 7_200_000 ? `${Math.round(ms / 60_000)} min` : `${Math.round(ms / 3_600_000)} h`;
}

/** `a`, `a and b`, `a, b and c`. */
export function listed(names: readonly string[]): string {
  return names.length < 2 ? names.join('') : `${names.slice(0, -1).join(', ')} and ${names.at(-1)}`;
}

/** Rewrites a text. `isCustom` says that an application has written it. */
export type Reword = (text: string, isCustom?: boolean) => string;

interface Advice {
  readonly message: string;
  readonly nextStep?: string | null | undefined;
  readonly isCustom?: boolean;
}

/** A health check or a warning, with both of its texts rewritten. */
export function rewordedAdvice<T extends Advice>(advice: T, reword: Reword): T {
  const { message, nextStep, isCustom } = advice;
  return { ...advice, message: reword(message, isCustom), nextStep: nextStep && reword(nextStep, isCustom) };
}

const causes: readonly (readonly [RegExp, string])[] = [
  [/ECONNREFUSED/, 'connection refused'],
  [/ENOTFOUND|EAI_AGAIN|name resolution/i, 'its name does not resolve'],
  [/EHOSTUNREACH|ENETUNREACH/, 'no route to its host'],
  [/ETIMEDOUT|DEADLINE_EXCEEDED/, 'connection timed out'],
  [/ECONNRESET|EPIPE|Connection dropped|RST_STREAM|Call cancelled/i, 'connection closed'],
];

/** A transport's error in a few words. Others, such as those of TLS, are kept: their details matter. */
export function plainCause(reason: string): string {
  return causes.find(([pattern]) => pattern.test(reason))?.[1] ?? reason;
}
