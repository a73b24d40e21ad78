import type { Logger, LogMethod } from '@raft/core';
import type { ResolvedConfig } from '../schema/config.js';

type Level = ResolvedConfig['observability']['logging']['level'];

const levels = ['trace', 'debug', 'info', 'warn', 'error', 'silent'] as const satisfies readonly Level[];

/** The log level that several loggers share. A reload can change it. */
export class LogThreshold {
  #lowest: number;

  constructor(config: ResolvedConfig) {
    this.#lowest = lowestOf(config);
  }

  adopt(config: ResolvedConfig): void {
    this.#lowest = lowestOf(config);
  }

  passes(level: Level): boolean {
    return levels.indexOf(level) >= this.#lowest;
  }
}

/** `log_raft_details` logs at level `debug`, so it lowers the threshold to that. */
const lowestOf = ({ observability: { logging } }: ResolvedConfig): number =>
  Math.min(levels.indexOf(logging.level), levels.indexOf(logging.log_raft_details ? 'debug' : 'silent'));

/** Passes lines at or above the threshold to `logger`, and audit records whatever the threshold is. */
export function levelLogger(logger: Logger, threshold: LogThreshold): Logger {
  const at = (level: Exclude<Level, 'silent'>): LogMethod => {
    return (fields, message) => {
      if (threshold.passes(level) || fields?.audit !== undefined) logger[level](fields, message);
    };
  };
  return {
    trace: at('trace'),
    debug: at('debug'),
    info: at('info'),
    warn: at('warn'),
    error: at('error'),
    child: (bindings) => levelLogger(logger.child(bindings), threshold),
  };
}
