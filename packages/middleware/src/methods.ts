/** Whether requests with this method change nothing (RFC 9110, 9.2.1). */
export function isSafeMethod(method: string): boolean {
  return method === 'GET' || method === 'HEAD' || method === 'OPTIONS';
}

/** Whether the Fetch API rejects this method, in `fetch` and in `new Request`. */
export function isForbiddenMethod(method: string): boolean {
  return /^(CONNECT|TRACE|TRACK)$/i.test(method);
}

/**
 * A request without a body that reports a forbidden method. To skip the rules for such a request would let it pass
 * one that guards a route.
 */
export function withForbiddenMethod(method: string, url: URL | string, init: RequestInit): Request {
  return Object.defineProperty(new Request(url, init), 'method', { value: method });
}
