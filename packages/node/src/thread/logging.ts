import { writeSync } from 'node:fs';
import { parentPort, workerData } from 'node:worker_threads';
import type { LoggerLike, LogMethod } from '@raft/core';
import type { LogLevel, Telemetry, ThreadData, ToHost } from './protocol.js';

/**
 * The thread's standard error. It writes directly to file descriptor 2, because a worker's `process.stderr` goes
 * through the main thread, which may be blocked. Under pm2 the lines do go through the main thread: pm2 captures its
 * `process.stderr.write`, and descriptor 2 leads to pm2's own log.
 */
export const standardError = {
  write(line: string): void {
    const { unreadLines }: Partial<ThreadData> = workerData ?? {};
    if (unreadLines === undefined) process.stderr.write(line);
    else if (process.env.pm_id === undefined) writeSync(2, line);
    else tellUnlessFlooded(unreadLines, (message) => parentPort?.postMessage(message), { type: 'stderr', line });
  },
};

/** The most log lines and span messages that may wait for the application's thread. Further ones are dropped. */
const maxUnreadLines = 10_000;

export function tellUnlessFlooded(unreadLines: Int32Array, tell: (message: ToHost) => void, message: Telemetry): void {
  if (Atomics.load(unreadLines, 0) >= maxUnreadLines) return;
  Atomics.add(unreadLines, 0, 1);
  tell(message);
}

/** Passes each line to the host's logger. */
export function hostLogger(unreadLines: Int32Array, tell: (message: ToHost) => void): LoggerLike {
  const at = (level: LogLevel): LogMethod => {
    return (fields, message) => {
      tellUnlessFlooded(unreadLines, tell, { type: 'log', level, fields: textOf(fields), message });
    };
  };
  return { trace: at('trace'), debug: at('debug'), info: at('info'), warn: at('warn'), error: at('error') };
}

function textOf(fields: Readonly<Record<string, unknown>>): string {
  try {
    return JSON.stringify(fields, function (this: Readonly<Record<string, unknown>>, key, value: unknown) {
      // Read the original property: `value` has already been through `toJSON`, which drops an error's stack.
      const given = this[key];
      if (given instanceof Error || Error.isError(given)) {
        return { ...given, type: given.name, message: given.message, stack: given.stack };
      }
      return typeof value === 'bigint' ? String(value) : value;
    });
  } catch {
    return '{}';
  }
}
