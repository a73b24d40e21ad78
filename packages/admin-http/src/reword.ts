import { RaftError } from '@raft/core';
import type { AdminApiOptions } from './options.js';

/** Applies the option `reword`. If that fails, the text stays as it is: an error must still reach its caller. */
export function rewordedText(text: string, { reword }: AdminApiOptions): string {
  try {
    const result: unknown = reword?.(text);
    if (result instanceof Promise) result.catch(() => {});
    return typeof result === 'string' ? result : text;
  } catch {
    return text;
  }
}

export function reworded(error: unknown, options: AdminApiOptions): RaftError {
  if (!(error instanceof RaftError)) return RaftError.from(error);
  const message = rewordedText(error.message, options);
  return message === error.message ? error : RaftError.fromJSON({ ...error.toJSON(), message });
}
