import * as z from 'zod';

const unitsMs: Readonly<Record<string, number>> = { ms: 1, s: 1_000, m: 60_000, h: 3_600_000 };

/** Milliseconds, or a number with a unit: `1500`, `1500ms`, `1.5s`, `2m`. */
export const duration = z
  .string()
  .regex(/^\d+(\.\d+)?(ms|s|m|h)?$/, 'must be a duration such as 500ms, 2s or 1m')
  .transform((text) => {
    const [, number, unit = 'ms'] = /^([\d.]+)(ms|s|m|h)?$/.exec(text) ?? [];
    return Number(number) * unitsMs[unit]!;
  });

/** The query parameters that every route accepts. */
export const timeoutQuery = z.object({
  timeout: duration.optional().describe('The timeout: 500ms, 2s, 1m.'),
});
