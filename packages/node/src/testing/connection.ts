import { onAbort } from '@raft/base/helpers';
import { type CallOptions, defaultTuning, RaftError, type WatchBatch } from '@raft/core';
import type { KvNode } from '@raft/kv';
import type { Member } from './member.js';
import type { Renewals } from './renewals.js';
import { type SimulatedProcess, stoppedError } from './simulated-process.js';

/**
 * Connects a simulated process to the member. Calls wait during a pause or partition, and never settle after a crash.
 */
export function connect(simulated: SimulatedProcess, member: Member, renewals: Renewals): KvNode {
  const { applyTimeoutMs, readTimeoutMs } = defaultTuning;
  // Copy a command that has to wait, because the caller may change it meanwhile.
  const asItIsNow = <T>(command: T): T => (simulated.isConnected ? command : JSON.parse(JSON.stringify(command)));
  const apply: Member['apply'] = (command, options) => {
    const sent = asItIsNow(command);
    return call(simulated, options, applyTimeoutMs, async () => {
      const result = await member.apply(sent, options);
      renewals.applied(sent);
      return result;
    });
  };
  const node: KvNode = {
    holdings: simulated.holdings,
    testTimers: { setTimer: (callback, ms) => simulated.time.setDualTimer(() => simulated.whenRunning(callback), ms) },
    apply,
    applyMany(commands, options) {
      if (!simulated.isConnected && options?.session === undefined) {
        return Promise.allSettled(commands.map((command) => apply(command, options)));
      }
      const sent = asItIsNow(commands);
      return call(simulated, options, applyTimeoutMs, () => member.applyMany(sent, options));
    },
    read: (query, options) => call(simulated, options, readTimeoutMs, () => member.read(query, options)),
    watch: (query, options) => {
      if (simulated.state === 'stopped') throw stoppedError();
      return watch(simulated, member.watch(query, options), options?.signal);
    },
  };
  return { ...node, renewer: renewals.renewerOf(simulated, node) };
}

function call<T>(
  simulated: SimulatedProcess,
  options: CallOptions | undefined,
  defaultMs: number,
  send: () => Promise<T>,
): Promise<T> {
  return new Promise((resolve, reject) => {
    const fail = (error: unknown): void => void simulated.whenRunning(() => reject(error));
    const start = (): void => {
      if (simulated.state === 'stopped') reject(stoppedError());
      else send().then((result) => simulated.whenRunning(() => resolve(result)), fail);
    };
    if (simulated.isConnected) return start();
    const { signal, timeoutMs = defaultMs } = options ?? {};
    if (signal?.aborted) return fail(signal.reason);
    let cancelWait: (() => void) | undefined;
    const endWait = (): void => {
      cancelWait?.();
      timer.cancel();
      stopListening();
    };
    const giveUp = (error: unknown): void => {
      endWait();
      fail(error);
    };
    const message = `the cluster was not reached within ${timeoutMs} ms: this process is partitioned, or was paused`;
    const timer = simulated.time.setTimer(() => giveUp(new RaftError('RAFT_CONNECTION_FAILED', message)), timeoutMs);
    const stopListening = onAbort(signal, giveUp);
    cancelWait = simulated.whenConnected(() => {
      endWait();
      start();
    });
  });
}

/** Delays a watch's batches during a pause or partition. Its end or error is delayed only by a pause. */
function watch<E>(
  simulated: SimulatedProcess,
  source: AsyncGenerator<WatchBatch<E>>,
  signal: AbortSignal | undefined,
): AsyncGenerator<WatchBatch<E>> {
  type Step = IteratorResult<WatchBatch<E>>;
  /** One function per pending `next`, which rejects it with an error or resolves it as done. */
  const waiting = new Set<(error?: unknown) => void>();
  const interrupt = (error?: unknown): void => {
    for (const end of waiting) end(error);
  };
  const next = (): Promise<Step> =>
    new Promise((resolve, reject) => {
      if (simulated.state === 'stopped') throw stoppedError();
      const settle = (how: () => void): void => {
        if (!waiting.delete(end)) return;
        stopListening();
        forget();
        simulated.whenRunning(how);
      };
      const end = (error?: unknown): void =>
        settle(() => (error === undefined ? resolve({ done: true, value: undefined }) : reject(error)));
      const forget = simulated.onEnd(() => {
        end(stoppedError());
        void source.return(undefined);
      });
      waiting.add(end);
      const stopListening = onAbort(signal, end);
      source.next().then(
        (step) => (step.done ? end() : simulated.whenConnected(() => settle(() => resolve(step)))),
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
