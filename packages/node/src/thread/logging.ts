import { writeSync } from 'node:fs';
import type { LoggerLike, LogMethod } from '@raft/core';
import type { LogLevel, ToHost } from './protocol.js';

/** A thread's `process.stderr` would wait for the host's event loop, so the lines about a stalled host would never appear. */
export const standardError = { write: (line: string): number => writeSync(2, line) };

/** Further lines are dropped while the host reads none. */
const maxUnreadLines = 10_000;

/** Passes each line to the host's logger. */
export function hostLogger(unreadLines: Int32Array, tell: (message: ToHost) => void): LoggerLike {
  const at = (level: LogLevel): LogMethod => {
    return (fields, message) => {
      if (Atomics.load(unreadLines, 0) >= maxUnreadLines) return;
      Atomics.add(unreadLines, 0, 1);
      tell({ type: 'log', level, fields: textOf(fields), message });
    };
  };
  return { trace: at('trace'), debug: at('debug'), info: at('info'), warn: at('warn'), error: at('error') };
}

function textOf(fields: Readonly<Record<string, unknown>>): string {
  try {
    return JSON.stringify(fields, function (this: Readonly<Record<string, unknown>>, key, value: unknown) {
      // `value` is the result of `toJSON`, which has no stack.
      const given = this[key];
      if (given instanceof Error) return { ...given, type: given.name, message: given.message, stack: given.stack };
      return typeof value === 'bigint' ? String(value) : value;
    });
  } catch {
    return '{}';
  }
}
