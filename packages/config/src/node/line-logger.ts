import { EventEmitter } from 'node:events';
import type { Logger } from '@raft/core';
import type { LoggerOptions } from 'pino';
import type { ResolvedConfig } from '../schema/config.js';
import type { Companion } from './companion.js';
import { forOperators } from './operator-words.js';

/** A destination for log lines, such as `process.stderr`. */
export interface LineSink {
  write(line: string): unknown;
  /** Whether human-readable lines may be coloured. Default: no. */
  hasColors?(): boolean;
}

function ignore(): void {}

/** Drops the lines that cannot be written: a full disk or a closed pipe must not stop the node. */
function writerTo(sink: LineSink): (line: string) => void {
  if (sink instanceof EventEmitter && !sink.listeners('error').includes(ignore)) sink.on('error', ignore);
  return (line) => {
    try {
      const result = sink.write(line);
      if (result instanceof Promise) result.catch(ignore);
    } catch {
      // There is no other place to report it.
    }
  };
}

/** The fields of a line that hold sentences. */
const prose = new Set(['message', 'nextStep', 'reason', 'error', 'why', 'stack']);

function reworded(line: string): string {
  const reword = (key: string, value: unknown): unknown =>
    typeof value === 'string' && prose.has(key) ? forOperators(value) : value;
  return `${JSON.stringify(JSON.parse(line), reword)}\n`;
}

/** Writes one JSON object per line, or human-readable text, as currently configured. */
export async function lineLogger(
  config: ResolvedConfig,
  to: LineSink,
): Promise<{ readonly logger: Logger; readonly companion: Companion }> {
  // The default exports: in a bundle that is split into chunks, a CommonJS module has no others.
  const [{ default: pino }, { default: pinoPretty }] = await Promise.all([import('pino'), import('pino-pretty')]);
  const options: LoggerOptions = {
    level: 'trace',
    base: null,
    messageKey: 'message',
    timestamp: pino.stdTimeFunctions.isoTime,
    formatters: { level: (level) => ({ level }) },
  };
  const pretty = pinoPretty.prettyFactory({
    messageKey: 'message',
    singleLine: true,
    colorize: to.hasColors?.() ?? false,
  });
  let { enable_structured: isStructured } = config.observability.logging;
  const write = writerTo(to);
  return {
    logger: pino(options, { write: (line) => write(isStructured ? reworded(line) : pretty(reworded(line))) }),
    companion: {
      adopt({ observability }) {
        isStructured = observability.logging.enable_structured;
      },
    },
  };
}
