/** How the console and the CLI show a job in a list. */

interface Counts {
  readonly state: string;
  readonly attempt?: number;
  readonly attempts?: number;
  readonly failures?: number;
}

/**
 * The attempts that have failed or are running, out of the job's limit. `attempt` counts deliveries, and can exceed
 * that limit because a stall, a snooze or a shutdown uses no attempt.
 */
export function attemptsText({ state, attempt, attempts, failures = 0 }: Counts, of: string): string | undefined {
  if (attempt === undefined || attempts === undefined) return attempt?.toString();
  const used = failures + (state === 'active' ? 1 : 0);
  const deliveries = attempt > used ? ` (${attempt} ${attempt === 1 ? 'delivery' : 'deliveries'})` : '';
  return `${used}${of}${attempts}${deliveries}`;
}

/**
 * The first line of a stored error. If that only opens the message, as `Error: [` does, it is continued with the first
 * `message` of the JSON, or else with the lines up to the stack.
 */
export function errorLine(error: string): string {
  const text = error.split(/\n[ \t]+at /)[0]!.trim();
  const first = text.split('\n')[0]!.trim();
  if (!/[[{(:>]$/.test(first)) return first;
  // `JSON.parse` could fail here, because long errors are truncated when they are stored.
  const message = /"message": ?"((?:[^"\\\n]|\\.)+)"/.exec(text)?.[1];
  const line = message === undefined ? text : `${first.replace(/[[{]+$/, '')} ${message.replaceAll('\\"', '"')}`;
  return line.replace(/\s+/g, ' ').trim();
}
