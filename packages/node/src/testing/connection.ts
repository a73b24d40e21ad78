import { type CallOptions, defaultTuning, RaftError, type WatchBatch } from '@raft/core';
import type { KvNode } from '@raft/kv';
import type { Member } from './member.js';
import type { Renewals } from './renewals.js';
import { type Run, stoppedError } from './run.js';

/** The member as one process sees it: calls wait while the process is paused or partitioned, and get lost with it. */
export function connect(run: Run, member: Member, renewals: Renewals): KvNode {
  const { applyTimeoutMs, readTimeoutMs } = defaultTuning;
  const apply: Member['apply'] = (command, options) => {
    // The caller may change the command while the call waits.
    const sent = run.isConnected ? command : JSON.parse(JSON.stringify(command));
    return call(run, options, applyTimeoutMs, async () => {
      const result = await member.apply(sent, options);
      renewals.applied(sent);
      return result;
    });
  };
  const node: KvNode = {
    holdings: run.holdings,
    apply,
    applyMany: (commands, options) =>
      run.isConnected || options?.session !== undefined
        ? call(run, options, applyTimeoutMs, () => member.applyMany(commands, options))
        : Promise.allSettled(commands.map((command) => apply(command, options))),
    read: (query, options) => call(run, options, readTimeoutMs, () => member.read(query, options)),
    watch: (query, options) => {
      if (run.state === 'stopped') throw stoppedError();
      return watch(run, member.watch(query, options), options?.signal);
    },
  };
  return { ...node, renewer: renewals.renewerOf(run, node) };
}

function call<T>(run: Run, options: CallOptions | undefined, defaultMs: number, send: () => Promise<T>): Promise<T> {
  return new Promise((resolve, reject) => {
    const fail = (error: unknown): void => void run.whenRunning(() => reject(error));
    const start = (): void => {
      if (run.state === 'stopped') reject(stoppedError());
      else send().then((result) => run.whenRunning(() => resolve(result)), fail);
    };
    if (run.isConnected) return start();
    const { signal, timeoutMs = defaultMs } = options ?? {};
    if (signal?.aborted) return fail(signal.reason);
    let cancelWait: (() => void) | undefined;
    const endWait = (): void => {
      cancelWait?.();
      timer.cancel();
      signal?.removeEventListener('abort', onAbort);
    };
    const giveUp = (error: unknown): void => {
      endWait();
      fail(error);
    };
    const onAbort = (): void => giveUp(signal?.reason);
    const message = `the cluster was not reached within ${timeoutMs} ms: this process is partitioned, or was paused`;
    const timer = run.time.setTimer(() => giveUp(new RaftError('RAFT_CONNECTION_FAILED', message)), timeoutMs);
    signal?.addEventListener('abort', onAbort);
    cancelWait = run.whenConnected(() => {
      endWait();
      start();
    });
  });
}

/** Batches wait for the connection, and the end of a watch only for the process. */
function watch<E>(
  run: Run,
  source: AsyncGenerator<WatchBatch<E>>,
  signal: AbortSignal | undefined,
): AsyncGenerator<WatchBatch<E>> {
  type Step = IteratorResult<WatchBatch<E>>;
  /** Each settles a `next` early: with an error, or else as done. */
  const waiting = new Set<(error?: unknown) => void>();
  const interrupt = (error?: unknown): void => {
    for (const end of waiting) end(error);
  };
  const onAbort = (): void => interrupt(signal?.reason);
  const next = (): Promise<Step> =>
    new Promise((resolve, reject) => {
      if (run.state === 'stopped') throw stoppedError();
      const settle = (how: () => void): void => {
        if (!waiting.delete(end)) return;
        if (waiting.size === 0) signal?.removeEventListener('abort', onAbort);
        forget();
        run.whenRunning(how);
      };
      const end = (error?: unknown): void =>
        settle(() => (error === undefined ? resolve({ done: true, value: undefined }) : reject(error)));
      const forget = run.onEnd(() => {
        end(stoppedError());
        void source.return(undefined);
      });
      waiting.add(end);
      signal?.addEventListener('abort', onAbort);
      source.next().then(
        (step) => (step.done ? end() : run.whenConnected(() => settle(() => resolve(step)))),
        (error: unknown) => end(error ?? RaftError.from(error)),
      );
    });
  const generator = {
    next,
    return: (value: unknown) => {
      interrupt();
      return source.return(value);
    },
    throw: (error: unknown) => source.throw(error),
    [Symbol.asyncIterator]: () => generator,
    [Symbol.asyncDispose]: async () => void (await generator.return(undefined)),
  };
  return generator;
}
