const senders = new WeakMap<object, string>();

/** Notes the address at the other end of the request's connection. */
export function setSender(request: Request, address: string | undefined): void {
  if (address !== undefined) senders.set(request, address);
}

/** Whether the request has come over a connection. */
export const hasSender = (request: object): boolean => senders.has(request);

/** Without a known address, the word `unknown` still keeps the client's own `X-Forwarded-For` from being the last entry. */
export const senderOf = (request: Request): string => senders.get(request) ?? 'unknown';

const distrusted = new WeakSet<Request>();

/** Notes that the framework has a list of trusted proxies, and that it does not believe this request's sender. */
export function distrustSender(request: Request): void {
  distrusted.add(request);
}

/** The sender's headers that the leader must not get, because it would believe them on the follower's word. */
export const untrustedHeadersOf = (request: Request): string[] =>
  distrusted.has(request) ? ['x-forwarded-host', 'x-forwarded-proto'] : [];
