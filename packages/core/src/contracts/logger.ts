/** Logs one line: structured fields first, then the message. */
export type LogMethod = (fields: Readonly<Record<string, unknown>>, message: string) => void;

/** A subset of pino's interface, so a pino logger can be passed as is. Silent by default. */
export interface Logger {
  readonly trace: LogMethod;
  readonly debug: LogMethod;
  readonly info: LogMethod;
  readonly warn: LogMethod;
  readonly error: LogMethod;
  /** A logger that adds `bindings` to every line. */
  child(bindings: Readonly<Record<string, unknown>>): Logger;
}

/** What a `logger` option takes: a `Logger`, or an object without `child`, such as `console`. */
export type LoggerLike = Omit<Logger, 'child'> & Partial<Pick<Logger, 'child'>>;

const silent: LogMethod = () => {};

/** Discards everything: the default logger. */
export const silentLogger: Logger = Object.freeze({
  trace: silent,
  debug: silent,
  info: silent,
  warn: silent,
  error: silent,
  child: () => silentLogger,
});

function printed(level: 'info' | 'warn' | 'error'): LogMethod {
  // biome-ignore lint/suspicious/noConsole: the user has asked for the console
  return (fields, message) => console[level]('%s', message, fields);
}

/** `console` has no level to set, and its `trace` prints a stack: it gets the lines from `info` up, message first. */
const consoleLogger: LoggerLike = {
  trace: silent,
  debug: silent,
  info: printed('info'),
  warn: printed('warn'),
  error: printed('error'),
};

/**
 * Returns the logger if it has `child`, or else a wrapper that adds it. For `console`, only `info`, `warn` and `error`
 * are used.
 * @internal
 */
export function toLogger(given: LoggerLike): Logger {
  if (given === console) return withBindings(consoleLogger, {});
  return hasChild(given) ? given : withBindings(given, {});
}

function hasChild(logger: LoggerLike): logger is Logger {
  return typeof logger.child === 'function';
}

function withBindings(logger: LoggerLike, bindings: Readonly<Record<string, unknown>>): Logger {
  const at = (level: Exclude<keyof Logger, 'child'>): LogMethod =>
    logger[level] === silent ? silent : (fields, message) => logger[level]({ ...bindings, ...fields }, message);
  return {
    trace: at('trace'),
    debug: at('debug'),
    info: at('info'),
    warn: at('warn'),
    error: at('error'),
    child: (more) => withBindings(logger, { ...bindings, ...more }),
  };
}
