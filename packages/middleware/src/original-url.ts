const originalUrls = new WeakMap<Request, URL>();

/** Records the URL that the client sent, for a request whose path a framework has changed, as by removing a prefix. */
export function setOriginalUrl(request: Request, url: URL): void {
  originalUrls.set(request, url);
}

/**
 * The client's path and query at another origin. The client chooses the path, so it must not be able to name a host.
 */
export function sameAt(origin: string, request: Request): URL {
  const { pathname, search } = originalUrls.get(request) ?? new URL(request.url);
  const url = new URL(origin);
  url.pathname = pathname;
  url.search = search;
  return url;
}
