import type { Logger, LogMethod } from '@raft/core';
import type { ResolvedConfig } from '../schema/config.js';

type Level = ResolvedConfig['observability']['logging']['level'];

const levels = ['trace', 'debug', 'info', 'warn', 'error', 'silent'] as const satisfies readonly Level[];

const denials: readonly unknown[] = ['RAFT_UNAUTHENTICATED', 'RAFT_FORBIDDEN', 'RAFT_RATE_LIMITED'];

/** The log level that several loggers share. A reload can change it. */
export class LogThreshold {
  #lowest = 0;
  #audit: ResolvedConfig['observability']['logging']['audit'] = 'all';

  constructor(config: ResolvedConfig) {
    this.adopt(config);
  }

  adopt(config: ResolvedConfig): void {
    this.#lowest = lowestOf(config);
    this.#audit = config.observability.logging.audit;
  }

  passesAudit(record: unknown): boolean {
    return this.#audit === 'denied' ? denials.includes(Object(record).result) : this.#audit !== 'none';
  }

  passes(level: Level): boolean {
    return levels.indexOf(level) >= this.#lowest;
  }
}

/** `log_raft_details` logs at level `debug`, so it lowers the threshold to that. */
const lowestOf = ({ observability: { logging } }: ResolvedConfig): number =>
  Math.min(levels.indexOf(logging.level), levels.indexOf(logging.log_raft_details ? 'debug' : 'silent'));

/** Passes lines at or above the threshold to `logger`. Audit records have a setting of their own. */
export function levelLogger(logger: Logger, threshold: LogThreshold): Logger {
  const at = (level: Exclude<Level, 'silent'>): LogMethod => {
    return (fields, message) => {
      const isAudit = level === 'info' && fields?.audit !== undefined;
      if (isAudit ? threshold.passesAudit(fields.audit) : threshold.passes(level)) logger[level](fields, message);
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
