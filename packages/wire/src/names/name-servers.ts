import dns from 'node:dns';

/** Queries the name servers directly, without a thread. */
export type NameServers = Pick<dns.promises.Resolver, 'cancel'> & Record<Query, (name: string) => Promise<string[]>>;
type Query = 'resolve4' | 'resolve6';

/** The next server is asked too after this time, so that a dead one does not delay the check. */
const headStartMs = 100;

/** A retry would discard a late response, so each server is asked once. */
const newResolver = (): dns.promises.Resolver => new dns.promises.Resolver({ timeout: 5_000, tries: 1 });

/** The first response of any server counts. By default, the servers are those that /etc/resolv.conf has now. */
export function nameServers(servers?: readonly string[]): NameServers {
  const first = newResolver();
  const resolvers = (servers ?? first.getServers()).map((server, i) => {
    const resolver = i === 0 ? first : newResolver();
    resolver.setServers([server]);
    return resolver;
  });
  if (resolvers.length < 2) return first;
  let timer: NodeJS.Timeout | undefined;
  let abandon = (_error: Error): void => {};
  const cancel = (): void => {
    clearTimeout(timer);
    for (const resolver of resolvers) resolver.cancel();
    // No query is pending if the servers that were asked so far have failed.
    abandon(Object.assign(new Error('the query was cancelled'), { code: dns.CANCELLED }));
  };
  const send = (query: Query, name: string): Promise<string[]> =>
    new Promise<string[]>((resolve, reject) => {
      abandon = reject;
      const failures: NodeJS.ErrnoException[] = [];
      const onError = (error: NodeJS.ErrnoException): void => {
        if (!serverFailures.includes(error.code)) reject(error);
        else if (failures.push(error) === resolvers.length) reject(failures.at(-1));
      };
      const ask = (i: number): void => {
        resolvers[i]![query](name).then(resolve, onError);
        if (i + 1 < resolvers.length) timer = setTimeout(ask, headStartMs, i + 1);
      };
      ask(0);
    }).finally(cancel);
  return { resolve4: (name) => send('resolve4', name), resolve6: (name) => send('resolve6', name), cancel };
}

/** After these, another server may still respond. */
const serverFailures: readonly unknown[] = [dns.TIMEOUT, dns.SERVFAIL, dns.CONNREFUSED, dns.REFUSED];

/** The addresses of a name, or the code of an error. */
export type Outcome = { readonly code?: string | undefined; readonly addresses?: string[] };

export function outcomeOf(query: Promise<string[]>): Promise<Outcome> {
  return query.then(
    // An alias of a name without such addresses gives an empty list.
    (addresses) => (addresses.length > 0 ? { addresses } : { code: dns.NODATA }),
    ({ code }: NodeJS.ErrnoException) => ({ code }),
  );
}
