import { RaftError } from '@raft/base';
import { guardCallback, quotesApplication } from '@raft/base/internal';
import type { AdminApiOptions } from './options.js';

/** Applies the option `reword`. If that fails, the text stays as it is: an error must still reach its caller. */
export function rewordedText(text: string, { reword }: AdminApiOptions, isCustom = false): string {
  if (isCustom && reword?.libraryTextOnly === true) return text;
  const result: unknown = guardCallback(() => reword?.(text));
  return typeof result === 'string' ? result : text;
}

export function reworded(error: unknown, options: AdminApiOptions): RaftError {
  if (!(error instanceof RaftError)) return RaftError.from(error);
  const message = rewordedText(error.message, options, quotesApplication(error));
  return message === error.message ? error : RaftError.fromJSON({ ...error.toJSON(), message });
}
