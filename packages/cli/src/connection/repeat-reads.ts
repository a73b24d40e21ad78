/** The pause before a silent request is repeated. It doubles each time. */
const firstPauseMs = 1_000;
/** How often a request is repeated because the gateway has found no member. */
const maxGatewayErrors = 4;

/** A member's own error is a problem document, or the result of a health route. */
function isOfMember({ status, headers }: Response, path: string): boolean {
  if (status === 503 && path.endsWith('/health/detailed')) return true;
  return headers.get('content-type')?.startsWith('application/problem+json') === true;
}

function isGatewayError(response: Response, path: string): boolean {
  return [502, 503, 504].includes(response.status) && !isOfMember(response, path);
}

/** A proxy may reject a repeat only because the first request is still open, as with a limit on connections. */
function isDoubtful(response: Response, path: string): boolean {
  return response.status === 429 || (!response.ok && !isOfMember(response, path));
}

/**
 * A `fetch` that repeats a GET which is unanswered or meets a gateway's error, and takes the first response: a load balancer
 * gives the next request to another member. A backup is sent once, because it costs the member a snapshot. A
 * failure counts only once no other attempt is open.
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
        const isRepeated = isGatewayError(response, path) && ++gatewayErrors <= maxGatewayErrors;
        if (!isRepeated && (open.size === 0 || !isDoubtful(response, path))) return resolve(response);
        own.abort();
        if (isRepeated) return attempt();
      };
      const repeat = (pauseMs: number): void => {
        attempt().catch((error: unknown) => open.size === 0 && reject(error));
        timer = setTimeout(repeat, pauseMs, 2 * pauseMs);
      };
      repeat(firstPauseMs);
    }).finally(() => {
      clearTimeout(timer);
      for (const other of open) other.abort();
    });
  };
}
