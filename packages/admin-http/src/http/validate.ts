import { RaftError } from '@raft/core';
import type { z } from 'zod';

/** What the schema makes of `value`; an error that names every field that is wrong. */
export function validated(schema: z.ZodObject | undefined, value: unknown, where: string): unknown {
  if (schema === undefined) return {};
  const result = schema.safeParse(value);
  if (result.success) return result.data;
  const problems = result.error.issues.map(({ path, message }) => {
    return path.length === 0 ? message : `${path.join('.')}: ${message}`;
  });
  throw new RaftError('RAFT_VALIDATION', `${where}: ${problems.join('; ')}`, { fatal: false, details: { problems } });
}

/** The JSON in a body, whatever the client calls it; an empty one is an empty object. */
export async function bodyOf(request: Request, maxBytes: number): Promise<unknown> {
  const text = await textOf(request, maxBytes);
  if (text.trim() === '') return {};
  try {
    return JSON.parse(text);
  } catch (cause) {
    throw new RaftError('RAFT_VALIDATION', `the body is not valid JSON: ${(cause as Error).message}`, {
      fatal: false,
      cause,
    });
  }
}

async function textOf(request: Request, maxBytes: number): Promise<string> {
  const chunks: Uint8Array[] = [];
  let bytes = 0;
  for await (const chunk of request.body ?? []) {
    bytes += chunk.length;
    if (bytes > maxBytes) {
      const message = `the body has more than ${maxBytes} bytes; send a smaller body`;
      throw new RaftError('RAFT_COMMAND_TOO_LARGE', message, { details: { maxBodyBytes: maxBytes } });
    }
    chunks.push(chunk);
  }
  return Buffer.concat(chunks).toString('utf8');
}
