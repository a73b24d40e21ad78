import { type Clock, type Logger, type LogMethod, silentLogger, systemClock } from '@raft/base';
import { toLogger } from '@raft/base/helpers';

const windowMs = 10_000;
/** Lines allowed per window: for one message, and for one level in total. */
const maxPerMessage = 20;
const maxPerLevel = 200;

/** Counts the lines of one level. */
class Budget {
  private readonly counts = new Map<string, number>();
  private total = 0;
  private dropped = 0;
  private endsAt = Number.NEGATIVE_INFINITY;

  constructor(private readonly clock: Pick<Clock, 'now'>) {}

  /** How many lines were dropped in earlier windows and not reported yet; null when this one is to be dropped. */
  take(message: string): number | null {
    const now = this.clock.now();
    let dropped = 0;
    if (now >= this.endsAt) {
      dropped = this.dropped;
      this.counts.clear();
      [this.total, this.dropped, this.endsAt] = [0, 0, now + windowMs];
    }
    const count = this.counts.get(message) ?? 0;
    if (count >= maxPerMessage || this.total >= maxPerLevel) {
      this.dropped++;
      return null;
    }
    this.counts.set(message, count + 1);
    this.total++;
    return dropped;
  }
}

type Budgets = Readonly<Record<'info' | 'warn' | 'error', Budget>>;

/**
 * A logger that cannot harm the node: what `logger` throws or rejects with is ignored, and from `info` up it gets a bounded number of lines,
 * whatever others send to the node (in 10 s and on each level, 20 with one message and 200 in all). The
 * next line after a flood has `droppedLines`.
 */
export function boundedLogger(logger: Logger, clock: Pick<Clock, 'now'> = systemClock): Logger {
  if (logger === silentLogger) return logger;
  return bounded(toLogger(logger), { info: new Budget(clock), warn: new Budget(clock), error: new Budget(clock) });
}

function bounded(logger: Logger, budgets: Budgets): Logger {
  const method =
    (level: Exclude<keyof Logger, 'child'>, budget?: Budget): LogMethod =>
    (fields, message) => {
      const droppedLines = budget === undefined ? 0 : budget.take(message);
      if (droppedLines === null) return;
      logger[level](droppedLines === 0 ? fields : { ...fields, droppedLines }, message);
    };
  return {
    trace: method('trace'),
    debug: method('debug'),
    info: method('info', budgets.info),
    warn: method('warn', budgets.warn),
    error: method('error', budgets.error),
    child: (bindings) => bounded(logger.child(bindings), budgets),
  };
}
