import { useEffect, useRef, useState } from 'preact/hooks';

export interface Polled<T> {
  /** The last result, also after a failure. */
  readonly value?: T;
  readonly receivedAt?: number;
  /** Of the last attempt. */
  readonly error?: unknown;
}

/** What to show in place of an empty list: `text` only once a result has said that it is empty. */
export function ifEmpty(text: string, ...polled: readonly Polled<unknown>[]): string {
  const missing = polled.filter(({ value }) => value === undefined);
  if (missing.length === 0) return text;
  return missing.some(({ error }) => error !== undefined) ? 'Unknown: it could not be read.' : 'Loading…';
}

/**
 * Loads at once, and again `pauseMs` after each result. Another `subject` discards the value; another `revision` only
 * loads early. A hidden tab loads a tenth as often.
 */
export function usePoll<T>(load: () => Promise<T>, pauseMs: number, subject = '', revision: unknown = 0): Polled<T> {
  const [state, setState] = useState<Polled<T> & { readonly subject: string }>({ subject });
  const requests = useRef({ started: 0, shown: 0 }).current;
  useEffect(() => {
    let isOver = false;
    let timer: number | undefined;
    const poll = async (): Promise<void> => {
      timer = undefined;
      const number = ++requests.started;
      const outcome = await load().then(
        (value) => ({ value, receivedAt: Date.now(), error: undefined }),
        (error: unknown) => ({ error }),
      );
      // A result of an earlier revision counts, because revisions may come faster than results.
      if (number < requests.shown) return;
      requests.shown = number;
      setState((last) => ({ ...(last.subject === subject && last), ...outcome, subject }));
      if (isOver) return;
      timer = window.setTimeout(() => void poll(), document.hidden ? 10 * pauseMs : pauseMs);
    };
    const wake = (): void => {
      if (document.hidden || timer === undefined) return;
      clearTimeout(timer);
      void poll();
    };
    void poll();
    document.addEventListener('visibilitychange', wake);
    return () => {
      isOver = true;
      clearTimeout(timer);
      document.removeEventListener('visibilitychange', wake);
    };
  }, [subject, revision]);
  return state.subject === subject ? state : {};
}
