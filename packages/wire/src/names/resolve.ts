import dns, { type LookupAddress, type LookupOptions } from 'node:dns';
import { setTimeout as delay } from 'node:timers/promises';
import { queriesFor, readSystemFiles } from './system-files.js';

/** Finds the addresses of a host name. After `signal` has aborted, the result is not used. */
export type Resolve = (host: string, options: LookupOptions, signal: AbortSignal) => Promise<readonly LookupAddress[]>;

/** The parts of the system that tests replace. */
export interface System {
  readonly readFiles: typeof readSystemFiles;
  newResolver(): Pick<dns.promises.Resolver, 'resolve4' | 'resolve6' | 'cancel'>;
  lookUp(host: string, options: LookupOptions): Promise<readonly LookupAddress[]>;
}

const thisSystem: System = {
  readFiles: readSystemFiles,
  // A new resolver reads /etc/resolv.conf again. It gives up after about 10 s, as the system does.
  newResolver: () => new dns.promises.Resolver({ timeout: 1_000, tries: 4 }),
  lookUp: (host, options) =>
    new Promise((resolve, reject) => {
      // As `net.connect` does, use the function that the module has now: an application may have replaced it.
      dns.lookup(host, { ...options, all: true }, (error, found) => (error ? reject(error) : resolve(found)));
    }),
};

/** Name servers that take longer than this are too slow to ask them a second time, through the system. */
const promptMs = 500;
/** Some name servers ignore queries for IPv6 addresses, so that response is awaited only briefly (RFC 8305, §3). */
const ipv6DelayMs = 50;

/**
 * Resolves a name as the system does, without waiting in the system's resolver for a name server that is silent.
 *
 * `dns.lookup` cannot be cancelled, and Node runs only two at a time. Two that hang would block every look-up of the
 * application, and one would delay the exit of the process. So the name servers are first asked directly, which needs
 * no thread. If they are prompt, the system decides. If they are slow, their own late answer is the result.
 */
export async function resolveName(
  host: string,
  options: LookupOptions,
  signal: AbortSignal,
  system: System = thisSystem,
): Promise<readonly LookupAddress[]> {
  const files = await system.readFiles();
  const queries = files && queriesFor(host, files);
  if (queries !== null) {
    const began = performance.now();
    const { addresses, failure } = await search(queries, system, signal);
    const isSlow = performance.now() - began > promptMs;
    if (isSlow && addresses.length > 0) return addresses;
    if (isSlow && failure !== undefined) throw failure;
  }
  signal.throwIfAborted();
  return system.lookUp(host, options);
}

interface Response {
  readonly addresses: readonly LookupAddress[];
  /** A name server was silent or failed, so the name may have addresses although none were found. */
  readonly failure?: Error | undefined;
}

/** Asks for each name in turn, until one has addresses. */
async function search(names: readonly string[], system: System, signal: AbortSignal): Promise<Response> {
  const resolver = system.newResolver();
  const cancel = (): void => resolver.cancel();
  signal.addEventListener('abort', cancel);
  let failure: Error | undefined;
  try {
    for (const name of names) {
      signal.throwIfAborted();
      const response = await ask(name, resolver);
      if (response.addresses.length > 0) return response;
      failure ??= response.failure;
    }
    return { addresses: [], failure };
  } finally {
    signal.removeEventListener('abort', cancel);
    cancel();
  }
}

async function ask(name: string, resolver: ReturnType<System['newResolver']>): Promise<Response> {
  const ipv6 = responseOf(resolver.resolve6(name), 6);
  const ipv4 = await responseOf(resolver.resolve4(name), 4);
  if (ipv4.code === dns.NODATA) return ipv6;
  const others = await Promise.race([ipv6, delay(ipv6DelayMs, undefined, { ref: false })]);
  return { addresses: [...ipv4.addresses, ...(others?.addresses ?? [])], failure: ipv4.failure };
}

/** `code` is that of the error, if there was one. */
async function responseOf(query: Promise<string[]>, family: 4 | 6): Promise<Response & { readonly code?: unknown }> {
  try {
    return { addresses: (await query).map((address) => ({ address, family })) };
  } catch (cause) {
    const { code } = cause as NodeJS.ErrnoException;
    if (code !== dns.TIMEOUT && code !== dns.SERVFAIL) return { addresses: [], code };
    const message = code === dns.TIMEOUT ? 'no name server responds' : 'the name server fails (SERVFAIL)';
    // The system's resolver has this code for both.
    return { addresses: [], code, failure: Object.assign(new Error(message, { cause }), { code: 'EAI_AGAIN' }) };
  }
}
