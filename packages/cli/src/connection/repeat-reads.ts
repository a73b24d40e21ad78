/** The pause before a silent request is repeated. It doubles each time. */
const firstPauseMs = 1_000;
/** How often a request is repeated because the gateway has found no member. */
const maxGatewayErrors = 4;

/** A member's own 503 is a problem document, or the result of a health route. */
function isGatewayError({ status, headers }: Response, path: string): boolean {
  if (status === 503 && path.endsWith('/health/detailed')) return false;
  return [502, 503, 504].includes(status) && !headers.get('content-type')?.startsWith('application/problem+json');
}

/**
 * A `fetch` that repeats a GET which is unanswered or meets a gateway's error, and takes the first response: a load balancer
 * gives the next request to another member. A backup is sent once, because it costs the member a snapshot.
 */
export function repeatingReads(fetch: typeof globalThis.fetch): typeof globalThis.fetch {
  return (url, init = {}) => {
    const path = new URL(String(url)).pathname;
    if (init.method !== 'GET' || path.endsWith('/backup')) return fetch(url, init);
    const open = new Set<AbortController>();
    let timer: NodeJS.Timeout | undefined;
    let gatewayErrors = 0;
    return new Promise<Response>((resolve, reject) => {
      const attempt = async (): Promise<void> => {
        const own = new AbortController();
        open.add(own);
        const signal = AbortSignal.any([own.signal, init.signal ?? own.signal]);
        const response = await fetch(url, { ...init, signal }).finally(() => open.delete(own));
        if (own.signal.aborted) return;
        if (!isGatewayError(response, path) || ++gatewayErrors > maxGatewayErrors) return resolve(response);
        own.abort();
        return attempt();
      };
      const repeat = (pauseMs: number): void => {
        attempt().catch(reject);
        timer = setTimeout(repeat, pauseMs, 2 * pauseMs);
      };
      repeat(firstPauseMs);
    }).finally(() => {
      clearTimeout(timer);
      for (const other of open) other.abort();
    });
  };
}
