import { inspect } from 'node:util';
import { shared } from '../versions/shared.js';
import { guardCallback } from './guard-callback.js';
import { plainCopy } from './plain-copy.js';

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

/** A `LoggerLike`, or a logger that takes the message first: winston's, also with syslog levels, or Nest's. */
export type AnyLogger =
  | LoggerLike
  | { warn(message: string): unknown; error(message: string): unknown }
  | { warning(message: string): unknown; error(message: string): unknown };

type Level = Exclude<keyof Logger, 'child'>;

const silent: LogMethod = () => {};

/** Discards everything: the default logger. */
export const silentLogger: Logger = shared(
  'silentLogger',
  Object.freeze(
    loggerOf(
      () => silent,
      () => silentLogger,
    ),
  ),
);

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

/** The methods that can stand for each level. The first that a logger has is used. */
const methodNames: Readonly<Record<Level, readonly string[]>> = {
  trace: ['trace', 'silly', 'verbose'],
  debug: ['debug'],
  info: ['info', 'log'],
  warn: ['warn', 'warning'],
  error: ['error'],
};

const guardedLoggers = new WeakSet<AnyLogger>([silentLogger]);

/**
 * Gives a user's logger pino's interface, and ignores what its methods throw or reject with. They get copies of the
 * fields, because a logger may redact them in place. For `console`, only `info`, `warn` and `error` are used.
 */
export function toLogger(given: AnyLogger): Logger {
  // As from `isVerbose && logger`.
  if (!given) return silentLogger;
  return guardedLoggers.has(given) ? (given as Logger) : guarded(adapted(given));
}

function guarded(logger: Logger): Logger {
  if (guardedLoggers.has(logger)) return logger;
  const at =
    (level: Level): LogMethod =>
    (fields, message) => {
      // A failure of the logger cannot be logged, so it is dropped.
      guardCallback(() => logger[level](plainCopy(fields), message));
    };
  const made = loggerOf(at, (bindings) => guarded(logger.child(bindings)));
  guardedLoggers.add(made);
  return made;
}

function loggerOf(at: (level: Level) => LogMethod, child: Logger['child']): Logger {
  return { trace: at('trace'), debug: at('debug'), info: at('info'), warn: at('warn'), error: at('error'), child };
}

function adapted(given: AnyLogger): Logger {
  if (given === console) return withBindings(consoleLogger, {});
  const has = (name: string): boolean => typeof Reflect.get(given, name) === 'function';
  const isWinston = 'transports' in given && has('log');
  const isNest = has('log') && !has('info');
  if (!isWinston && ['child', ...Object.keys(methodNames)].every(has)) return given as Logger;
  const argumentsOf = isWinston ? forWinston : isNest ? forNest : (...line: Parameters<LogMethod>) => line;
  const at = (level: Level): LogMethod => {
    const name = methodNames[level].find(has);
    if (name === undefined || Reflect.get(given, name) === silent) return silent;
    return (fields, message) => Reflect.apply(Reflect.get(given, name), given, argumentsOf(fields, message));
  };
  return withBindings(
    { trace: at('trace'), debug: at('debug'), info: at('info'), warn: at('warn'), error: at('error') },
    {},
  );
}

/**
 * The arguments for a winston log call. An `err` field becomes a plain object, because winston's JSON format would
 * print an `Error` as `{}`.
 */
function forWinston(...[fields, message]: Parameters<LogMethod>): unknown[] {
  const { err } = fields;
  return [
    message,
    err instanceof Error || Error.isError(err)
      ? { ...fields, err: { ...err, message: err.message, stack: err.stack } }
      : fields,
  ];
}

/**
 * The arguments for a NestJS log call. The fields are appended to the message, because Nest would print a second
 * argument as a separate line.
 */
function forNest(...[fields, message]: Parameters<LogMethod>): unknown[] {
  return [Object.keys(fields).length === 0 ? message : `${message} ${inspect(fields, { breakLength: Infinity })}`];
}

function withBindings(logger: LoggerLike, bindings: Readonly<Record<string, unknown>>): Logger {
  const at = (level: Level): LogMethod =>
    logger[level] === silent ? silent : (fields, message) => logger[level]({ ...bindings, ...fields }, message);
  return loggerOf(at, (more) => withBindings(logger, { ...bindings, ...more }));
}
