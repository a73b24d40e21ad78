import { RaftError } from '@raft/base';
import type { z } from 'zod';
import english from 'zod/v4/locales/en.js';

/** Every copy of zod in the process shares one configuration, in which the application may have set other messages. */
const ownMessages = { error: english().localeError };

/** Parses `value` with the schema. The error names every invalid field. */
export function validated(schema: z.ZodObject | undefined, value: unknown, where: string, hint?: string): unknown {
  if (schema === undefined) return {};
  const result = schema.safeParse(value, ownMessages);
  if (result.success) return result.data;
  const problems = result.error.issues.map(({ path, message }) => {
    return path.length === 0 ? message : `${path.join('.')}: ${message}`;
  });
  const hasUnknownKeys = result.error.issues.some(({ code }) => code === 'unrecognized_keys');
  const message = `${where}: ${problems.join('; ')}${hint !== undefined && hasUnknownKeys ? `. ${hint}` : ''}`;
  throw new RaftError('RAFT_VALIDATION', message, { fatal: false, details: { problems } });
}
