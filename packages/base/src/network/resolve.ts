import dns, { type LookupAddress, type LookupOptions } from 'node:dns';

export type Resolve = (host: string, options: LookupOptions) => Promise<readonly LookupAddress[]>;

/** The look-ups under way, which all transports and clients of this thread share. */
const pending = new Map<string, Promise<readonly LookupAddress[]>>();

/**
 * Resolves a name with `dns.lookup`, one call at a time for each name. A call cannot be cancelled, and libuv gives
 * look-ups only half of its threads, by default two. So one silent name leaves a thread for other names, and no number
 * of them delays a store's file I/O.
 */
export function resolveName(host: string, options: LookupOptions): Promise<readonly LookupAddress[]> {
  const key = `${host} ${options.family ?? 0} ${options.hints ?? 0}`;
  const lookUp =
    pending.get(key) ??
    new Promise<LookupAddress[]>((resolve, reject) => {
      dns.lookup(host, { ...options, all: true }, (error, found) => (error ? reject(error) : resolve(found)));
    }).finally(() => pending.delete(key));
  pending.set(key, lookUp);
  return lookUp;
}
