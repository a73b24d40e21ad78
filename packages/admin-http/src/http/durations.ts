import { parseDuration } from '@raft/base/internal';
import * as z from 'zod';

/** Milliseconds, or a number with a unit: `1500`, `1500ms`, `1.5s`, `2m`. */
export const duration = z
  .string()
  .refine((text) => parseDuration(text, 'ms') >= 0, 'must be a duration such as 500ms, 2s or 1m')
  .transform((text) => parseDuration(text, 'ms'));

/** The query parameters that every route accepts. */
export const timeoutQuery = z.object({
  timeout: duration.optional().describe('The timeout: 500ms, 2s, 1m.'),
});
