import type { ApplyOptions } from '@raft/base';
import { pause } from '@raft/base/helpers';
import { isOverload, RetryDelays } from '@raft/kv/internal';
import type { Kv } from './keys.js';
import { Scope } from './waiting.js';

/** A stopping node has little time left, and no long timer may outlive it. */
const stoppingDelayMs = 250;

/** For a command that must be on time. A wait in an overloaded queue can last for its whole timeout. */
export const urgent: ApplyOptions = Object.freeze({ urgent: true });

export interface Patience {
  /** For how long the command is repeated. Default: the `timeoutMs` of its options, or without a limit. */
  readonly forMs?: number | undefined;
  /** Ends the repetitions, but does not abort a command that was sent. */
  readonly until?: AbortSignal;
}

/**
 * Sends a command whose rejection would lose or repeat work. If an overload rejects it, it is sent again at once as
 * an urgent command. A large command cannot be urgent, so it is then repeated with delays.
 *
 * By default the first attempt is not urgent, so that it keeps its place behind the writes that were called before it.
 */
export function despiteOverload<T>(
  kv: Kv,
  send: (options: ApplyOptions | undefined) => Promise<T>,
  options?: ApplyOptions,
  { forMs = options?.timeoutMs, until }: Patience = {},
): Promise<T> {
  const { clock, holdings } = kv;
  const deadline = clock.now() + (forMs ?? Number.POSITIVE_INFINITY);
  return send(options).catch(async (firstError: unknown) => {
    const delays = new RetryDelays(clock);
    let error = firstError;
    for (let delayMs = 0; isOverload(error) && clock.now() + delayMs < deadline; delayMs = delays.nextMs(error)) {
      if (delayMs > 0) {
        const isStopping = holdings.stopping.aborted;
        using resting = new Scope(options?.signal, until, isStopping ? undefined : holdings.stopping);
        await pause(isStopping ? stoppingDelayMs : delayMs, resting.signal, clock);
        options?.signal?.throwIfAborted();
        if (until?.aborted === true || holdings.hasEnded || clock.now() >= deadline) break;
      }
      const timeoutMs = options?.timeoutMs && Math.min(options.timeoutMs, deadline - clock.now());
      try {
        return await send({ ...options, urgent: options?.urgent ?? true, ...(timeoutMs && { timeoutMs }) });
      } catch (nextError) {
        error = nextError;
      }
    }
    throw error;
  });
}
