import { EventEmitter } from 'node:events';
import { guardCallback, lateLoad } from '@raft/base/internal';
import type { Logger } from '@raft/core';
import type { LoggerOptions } from 'pino';
import { loadPino, loadPinoPretty } from '../on-demand.cjs';
import { isTree } from '../path.js';
import type { ResolvedConfig } from '../schema/config.js';
import type { Companion } from './companion.js';
import { deferredLogger, once } from './deferred-logger.js';
import { forOperators } from './quotations.js';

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
  // There is no other place to report a failure.
  return (line) => void guardCallback(() => sink.write(line));
}

/** The fields of a line that hold sentences. */
const prose = new Set(['message', 'nextStep', 'reason', 'error', 'why', 'stack']);

/** Control characters, and those that reorder text or break a line. */
const controls = /[\p{Cc}\u2028-\u202e\u2066-\u2069]/gu;

const escaped = (text: string): string =>
  text.replace(controls, (one) => `\\u${one.charCodeAt(0).toString(16).padStart(4, '0')}`);

function reworded(line: string): string {
  const reword = (key: string, value: unknown): unknown =>
    typeof value === 'string' && prose.has(key) ? forOperators(value) : value;
  // JSON escapes only the controls below U+0020.
  return `${escaped(JSON.stringify(JSON.parse(line), reword))}\n`;
}

/** Parses a line for a terminal, with the controls in names and values escaped. Only a stack keeps its line breaks. */
function printable(line: string): unknown {
  return JSON.parse(line, (key, value: unknown) => {
    if (typeof value === 'string') return key === 'stack' ? value.split('\n').map(escaped).join('\n') : escaped(value);
    return isTree(value) ? Object.fromEntries(Object.entries(value).map(([name, one]) => [escaped(name), one])) : value;
  });
}

/**
 * Writes one JSON object per line, or human-readable text, as currently configured. The libraries are loaded for the first
 * line that needs them.
 */
export function lineLogger(
  config: ResolvedConfig,
  to: LineSink,
): { readonly logger: Logger; readonly companion: Companion } {
  let { enable_structured: isStructured } = config.observability.logging;
  const write = writerTo(to);
  const colorize = to.hasColors?.() ?? false;
  const prettifier = once(() => loadPinoPretty().prettyFactory({ messageKey: 'message', singleLine: true, colorize }));
  const writeLine = (line: string): void => {
    const pretty = isStructured ? undefined : prettifier();
    write(pretty === undefined ? reworded(line) : pretty(printable(reworded(line))));
  };
  const root = once((): Logger => {
    const pino = lateLoad(loadPino)();
    const options: LoggerOptions = {
      level: 'trace',
      base: null,
      messageKey: 'message',
      timestamp: pino.stdTimeFunctions.isoTime,
      formatters: { level: (level) => ({ level }) },
    };
    return pino(options, { write: writeLine });
  });
  return {
    logger: deferredLogger(root, {}, writeLine),
    companion: {
      adopt({ observability }) {
        isStructured = observability.logging.enable_structured;
      },
    },
  };
}
