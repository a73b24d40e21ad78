import { invalidArgument } from '@raft/base/helpers';
import { RaftError } from '@raft/core';
import { readJson } from '@raft/middleware';

export const looksLikeJson = (text: string): boolean => /^\s*[[{]/.test(text);

/** Parses an argument as JSON; other text is a string. Rejects broken objects and arrays, and JSON that would lose data. */
export async function jsonArgument(name: string, text: string, { isFromFile = false } = {}): Promise<unknown> {
  if (text.trim() === '') return text;
  try {
    return await readJson(new Response(text), { maxBytes: Number.MAX_SAFE_INTEGER });
  } catch (cause) {
    const { details, message } = RaftError.from(cause);
    const isSyntax = details.reason === 'syntax';
    if (isSyntax && !looksLikeJson(text)) return text;
    const hint =
      isSyntax && !isFromFile
        ? `. Put JSON in single quotes for the shell; write a string that begins with a bracket as '"[like this]"'`
        : '';
    throw invalidArgument(`nothing was sent: ${message.replace('the body', `the ${name}`)}${hint}`, {
      cause,
    });
  }
}
