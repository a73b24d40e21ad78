import { RaftError, type RaftErrorCode, type RaftErrorOptions } from '@raft/core';

/** An error on its way between threads. A structured clone would lose its code. */
interface SentError {
  readonly name: string;
  readonly message: string;
  readonly stack: string | undefined;
  readonly cause: SentError | undefined;
  /** Its own properties, such as `code` and `errcode`. */
  readonly fields: RaftErrorOptions & { readonly code?: string };
}

export function toSent(thrown: unknown): SentError {
  const error = thrown instanceof Error ? thrown : new Error(String(thrown));
  const { name, message, stack, cause } = error;
  return {
    name,
    message,
    stack,
    cause: cause === undefined ? undefined : toSent(cause),
    fields: { ...error, cause: undefined },
  };
}

/** @param sent a result of `toSent` */
export function fromSent(sent: unknown): Error {
  const { name, message, stack, cause, fields } = sent as SentError;
  const { cause: _, ...own } = fields;
  const options = cause === undefined ? {} : { cause: fromSent(cause) };
  if (name === 'RaftError') return new RaftError(fields.code as RaftErrorCode, message, { ...own, ...options });
  return Object.assign(new Error(message, options), own, { name, stack });
}
