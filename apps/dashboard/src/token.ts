/** The token that the page sends, until the tab is closed or the node stops accepting it. */

const tokenKey = 'raft-token';
/** How long the other requests of a burst wait for the first. */
const scoutMs = 300;

let validity = new AbortController();
let scout: Promise<unknown> | undefined;

export const currentToken = (): string | null => sessionStorage.getItem(tokenKey);
export const hasToken = (): boolean => currentToken() !== null;

/** Ends the requests of the previous token. One that still waits would be sent with the new token, or with none. */
export function setToken(token: string | null): void {
  validity.signal.onabort = null;
  validity.abort(new Error('the token has changed'));
  validity = new AbortController();
  if (token === null) sessionStorage.removeItem(tokenKey);
  else sessionStorage.setItem(tokenKey, token);
}

/** Aborts when the node stops accepting the current token. Its reason is the node's rejection. */
export const tokenValidity = (): AbortSignal => validity.signal;

/** Ends all requests until the next `setToken`. */
export function withdrawToken(rejection: Error): void {
  sessionStorage.removeItem(tokenKey);
  validity.abort(rejection);
}

/**
 * Lets the first request of a burst go ahead of the others. The node counts each request with a withdrawn token as a
 * wrong guess, and a page sends about ten at once.
 */
export async function behindScout<T>(send: () => Promise<T>): Promise<T> {
  if (!hasToken()) return send();
  if (scout !== undefined) return scout.then(send);
  const sent = send();
  const patience = new Promise((resolve) => setTimeout(resolve, scoutMs));
  scout = Promise.race([Promise.allSettled([sent]), patience]).finally(() => {
    scout = undefined;
  });
  return sent;
}
