/** The decorators for methods that the cluster calls. */
import { type CronOptions, cron, type QueueOptions, queue, type WorkOptions } from '@raft/coordination';
import type { Kv } from './connection.js';

/** `concurrency` and `onError` are those of `work`, and the others those of `queue`. */
export type RaftWorkerOptions = WorkOptions<unknown> & Pick<QueueOptions, 'ackWithinMs' | 'keepResultsMs'>;

type Method = (argument: unknown) => unknown;

/** Takes no more work, and resolves when the running work has ended. */
export type StopHandler = (drainMs: number) => Promise<void>;

export interface Handler {
  readonly method: string | symbol;
  /** The option of the module that turns it off. */
  readonly kind: 'cron' | 'workers';
  /** For messages. */
  readonly description: string;
  start(kv: Kv, method: Method, onError: (error: unknown) => void): StopHandler;
}

const handlersByPrototype = new WeakMap<object, Handler[]>();

/** Those of the base classes too, unless the subclass decorates the same method again. */
export function handlersOf(prototype: object | null | undefined): readonly Handler[] {
  if (prototype === null || prototype === undefined) return [];
  const own = handlersByPrototype.get(prototype) ?? [];
  const inherited = handlersOf(Object.getPrototypeOf(prototype));
  return [...own, ...inherited.filter(({ method }) => !own.some((one) => one.method === method))];
}

export function checkTarget(decorator: string, target: object, descriptor: PropertyDescriptor | undefined): void {
  if (typeof target === 'object' && typeof descriptor?.value === 'function') return;
  throw new TypeError(`@${decorator} must be on a method that is not static, with experimentalDecorators turned on`);
}

function handler(decorator: string, description: string, start: Handler['start']): MethodDecorator {
  return (prototype, method, descriptor) => {
    checkTarget(decorator, prototype, descriptor);
    const kind = decorator === 'RaftCron' ? 'cron' : 'workers';
    handlersByPrototype.set(prototype, [
      ...(handlersByPrototype.get(prototype) ?? []),
      { method, kind, description, start },
    ]);
  };
}

/**
 * Calls the method with a `CronContext` at each tick, on one of the instances. The name identifies the schedule across
 * deploys. Times are in UTC, unless you give `timeZone`.
 */
export function RaftCron(name: string, expression: string, options: CronOptions = {}): MethodDecorator {
  if (typeof expression !== 'string') {
    throw new TypeError("@RaftCron needs a name first: @RaftCron('report', '0 7 * * *')");
  }
  return handler('RaftCron', `cron job '${name}'`, (kv, method, onError) => {
    const job = cron(kv, name, expression, method, { ...options, onError: options.onError ?? onError });
    return (drainMs) => job.stop({ timeoutMs: drainMs });
  });
}

/** Calls the method with each `RunningJob` of the queue. Its return acknowledges the job, and a throw retries it. */
export function RaftWorker(name: string, options: RaftWorkerOptions = {}): MethodDecorator {
  const { ackWithinMs, keepResultsMs, ...working } = options;
  const ofQueue = {
    ...(ackWithinMs !== undefined && { ackWithinMs }),
    ...(keepResultsMs !== undefined && { keepResultsMs }),
  };
  return handler('RaftWorker', `queue '${name}'`, (kv, method, onError) => {
    const worker = queue(kv, name, ofQueue).work(method, { ...working, onError: working.onError ?? onError });
    // The worker's own timeout would leave its jobs to expire. The stop of the cluster aborts them too, and gives them back.
    return () => worker.stop({ timeoutMs: 2 ** 31 - 1 });
  });
}
