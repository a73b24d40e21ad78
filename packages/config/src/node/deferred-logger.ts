import type { Logger, LogMethod } from '@raft/core';

/**
 * Calls `make` until it succeeds, and keeps its result. Loading a library can fail in just the situations that must be logged,
 * as when the process has no file descriptor left.
 */
export function once<T>(make: () => T): () => T | undefined {
  let made: T | undefined;
  return () => {
    try {
      made ??= make();
    } catch {
      // The caller has a plainer way.
    }
    return made;
  };
}

/** Passes lines to the logger that `source` gives. While there is none, `write` gets them as JSON. */
export function deferredLogger(
  source: () => Logger | undefined,
  bindings: object,
  write: (line: string) => void,
): Logger {
  const at = (level: Exclude<keyof Logger, 'child'>): LogMethod => {
    return (fields, message) => {
      const logger = source();
      if (logger !== undefined) logger[level](fields, message);
      else write(plainLine({ level, time: new Date().toISOString(), ...bindings }, fields, message));
    };
  };
  return {
    trace: at('trace'),
    debug: at('debug'),
    info: at('info'),
    warn: at('warn'),
    error: at('error'),
    child: (more) =>
      deferredLogger(
        once(() => source()?.child(more)),
        { ...bindings, ...more },
        write,
      ),
  };
}

function plainLine(head: object, fields: object, message: string | undefined): string {
  const readable = (_: string, value: unknown): unknown =>
    value instanceof Error || Error.isError(value) ? { message: value.message, stack: value.stack } : value;
  try {
    return JSON.stringify({ ...head, ...fields, message }, readable);
  } catch {
    return JSON.stringify({ ...head, message });
  }
}
