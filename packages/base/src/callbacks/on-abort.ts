import { shown } from '../contracts/shown.js';
import { invalidArgument } from '../errors/invalid-argument.js';

type Listener = (reason: unknown) => void;

const listenersOf = new WeakMap<AbortSignal, Set<Listener>>();

/** Throws for anything that cannot be listened to. That would otherwise fail when the call settles, in the main loop. */
export function checkSignal(signal: AbortSignal): void {
  if (typeof signal.addEventListener === 'function' && typeof signal.removeEventListener === 'function') return;
  throw invalidArgument(`signal ${shown(signal)} must be an AbortSignal, such as controller.signal`);
}

function notify(this: AbortSignal): void {
  for (const listener of listenersOf.get(this) ?? []) listener(this.reason);
}

/**
 * Calls `listener` when the signal aborts, unless it has already. Returns the function that stops listening.
 *
 * Use it for a signal that many calls may share. `addEventListener` compares each new listener with all others, which
 * takes quadratic time, so these listeners share one. They must not throw.
 */
export function onAbort(signal: AbortSignal | undefined, listener: Listener): () => void {
  if (!signal) return () => {};
  const listeners = listenersOf.get(signal) ?? new Set();
  if (listeners.size === 0) {
    checkSignal(signal);
    listenersOf.set(signal, listeners);
    signal.addEventListener('abort', notify);
  }
  listeners.add(listener);
  return () => {
    if (listeners.delete(listener) && listeners.size === 0) signal.removeEventListener('abort', notify);
  };
}
