import { type ApplyOptions, type Clock, isIndeterminate, type Timer } from '@raft/core';
import { onAbort } from '@raft/core/internal';

/** How long a command keeps its place behind earlier writes during a stop. Without an overload, that is enough. */
export const hurryAfterMs = 250;

export interface Hurried<T> {
  /** Must be safe to apply twice. */
  send(options: ApplyOptions | undefined): Promise<T>;
  hasTakenEffect(result: T): boolean;
}

/**
 * Sends a command, and an urgent copy if it stays unanswered during a stop, because queued commands end with their node.
 * The result is that of the one that takes effect.
 */
export async function hurryAtStop<T>(
  clock: Clock,
  stopping: AbortSignal,
  { send, hasTakenEffect }: Hurried<T>,
  options?: ApplyOptions,
): Promise<T> {
  if (options?.urgent !== undefined) return send(options);
  const deadline = options?.timeoutMs && clock.now() + options.timeoutMs;
  const original = send(options);
  let timer: Timer | undefined;
  let stopListening: (() => void) | undefined;
  const isLate = await new Promise<boolean>((resolve) => {
    const answered = (): void => resolve(false);
    const startTimer = (): void => {
      timer = clock.setTimer(() => resolve(true), hurryAfterMs);
    };
    original.then(answered, answered);
    if (stopping.aborted) startTimer();
    else stopListening = onAbort(stopping, startTimer);
  });
  timer?.cancel();
  stopListening?.();
  if (!isLate) return original;
  const copy = send({ ...options, urgent: true, ...(deadline && { timeoutMs: Math.max(1, deadline - clock.now()) }) });
  const ifEffective = (result: T) => (hasTakenEffect(result) ? result : Promise.reject(result));
  return Promise.any([original.then(ifEffective), copy.then(ifEffective)]).catch(({ errors }: AggregateError) =>
    isIndeterminate(errors[1]) ? copy : original,
  );
}
