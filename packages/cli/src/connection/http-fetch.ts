import type { Agent } from 'node:http';
import { HttpCall, responseFrom } from '@raft/middleware/internal';

/** For the headers of a stream. Any other request has a timeout of its own. */
const timeoutMs = 300_000;
const maxRedirects = 20;

/**
 * A `fetch` for bodies of text, over Node's agents. Node's own takes no certificates, keeps dialling after a request was
 * cancelled, and takes longer to start than the rest of a command.
 */
export function httpFetch(agentOf: (url: URL) => Agent): typeof globalThis.fetch {
  return async (input, init = {}) => {
    const signal = init.signal ?? new AbortController().signal;
    const headers = { 'user-agent': 'node', ...Object.fromEntries(new Headers(init.headers)) };
    let hop: Hop = { url: String(input), method: init.method ?? 'GET', headers, upload: init.body?.toString() ?? null };
    try {
      for (let redirects = 0; redirects <= maxRedirects; redirects++) {
        const url = new URL(hop.url);
        const call = await HttpCall.start(url, { agent: agentOf(url), signal, timeoutMs, ...hop });
        const response = responseFrom(await call.answer, hop.method);
        const next = redirected(hop, response);
        if (next === undefined) {
          return Object.defineProperties(response, { url: { value: hop.url }, redirected: { value: redirects > 0 } });
        }
        await response.body?.cancel();
        hop = next;
      }
      throw new Error(`more than ${maxRedirects} redirects`);
    } catch (cause) {
      throw signal.aborted ? signal.reason : new TypeError('fetch failed', { cause });
    }
  };
}

interface Hop {
  readonly url: string;
  readonly method: string;
  readonly headers: Readonly<Record<string, string>>;
  readonly upload: string | null;
}

/** The request that follows a redirect, by the rules of the Fetch standard. The token does not go to another origin. */
function redirected(hop: Hop, { status, headers: given }: Response): Hop | undefined {
  const location = given.get('location');
  if (location === null || ![301, 302, 303, 307, 308].includes(status)) return undefined;
  const { href: url, origin } = new URL(location, hop.url);
  const headers = { ...hop.headers };
  if (origin !== new URL(hop.url).origin) delete headers.authorization;
  if (status >= 307) return { ...hop, url, headers };
  delete headers['content-type'];
  return { url, method: 'GET', headers, upload: null };
}
