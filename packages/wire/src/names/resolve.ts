import dns, { type LookupAddress, type LookupOptions } from 'node:dns';
import { type NameServers, nameServers, type Outcome, outcomeOf } from './name-servers.js';
import { queriesFor, readSystemFiles } from './system-files.js';

export interface LookUp {
  readonly host: string;
  readonly options: LookupOptions;
  /** Check first that a name server responds. */
  readonly isGuarded: boolean;
  /** The addresses that an earlier look-up has found. */
  readonly known?: readonly string[] | undefined;
  /** After it has aborted, the result is not used. */
  readonly signal: AbortSignal;
}

export type Resolve = (lookUp: LookUp) => Promise<readonly LookupAddress[]>;

/** The parts of the system that tests replace. */
export interface System {
  readonly readFiles: typeof readSystemFiles;
  newResolver(): NameServers;
  lookUp(host: string, options: LookupOptions): Promise<readonly LookupAddress[]>;
}

const thisSystem: System = {
  // An application that has replaced `dns.lookup` may find names without any name server.
  readFiles: async () => (isLookupOfNode() ? readSystemFiles() : null),
  newResolver: nameServers,
  lookUp: (host, options) =>
    new Promise((resolve, reject) => {
      dns.lookup(host, { ...options, all: true }, (error, found) => (error ? reject(error) : resolve(found)));
    }),
};

/** Node marks its own function for `util.promisify`. */
export function isLookupOfNode(): boolean {
  return Object.getOwnPropertySymbols(dns.lookup).some(({ description }) => description === 'customPromisifyArgs');
}

/** A name server that takes longer than this to fail would hold the system's resolver as a silent one does. */
const promptMs = 500;

/** The last look-up that has to wait for a silent search domain. They run one at a time, which leaves the application a thread. */
const slowLookUps = new WeakMap<System, Promise<unknown>>();

/**
 * Resolves a name with `dns.lookup`, which cannot be cancelled, and of which Node runs only two at a time. Two that hang
 * block every look-up of the application, and one delays the exit of the process. So a guarded look-up first queries
 * the name servers directly, which needs no thread, and fails if they are silent.
 */
export async function resolveName(lookUp: LookUp, system: System = thisSystem): Promise<readonly LookupAddress[]> {
  const { host, options, isGuarded, signal } = lookUp;
  const files = isGuarded ? await system.readFiles() : null;
  const queries = files && queriesFor(host, files);
  const isSlow = queries !== null && (await checkNameServers(queries, system, lookUp));
  const run = (): Promise<readonly LookupAddress[]> => {
    signal.throwIfAborted();
    return system.lookUp(host, options);
  };
  if (!isSlow) return run();
  const result = (slowLookUps.get(system) ?? Promise.resolve()).then(run, run);
  slowLookUps.set(system, result);
  return result;
}

/**
 * Queries each name in turn, or after a timeout all the rest at once, until one exists. Returns whether an earlier one was
 * unanswered. Rejects if the system's resolver would wait for a silent or failing server, and then find no new address.
 */
async function checkNameServers(names: readonly string[], system: System, { known, signal }: LookUp): Promise<boolean> {
  // After three quick responses, c-ares shortens a resolver's timeout, so each name has a resolver of its own.
  const resolvers: NameServers[] = [];
  const outcomes: Promise<Outcome>[] = [];
  const ask = (name: string): Promise<Outcome> => {
    resolvers.push(system.newResolver());
    outcomes.push(outcomeOf(resolvers.at(-1)!.resolve4(name)));
    return outcomes.at(-1)!;
  };
  const cancel = (): unknown => resolvers.map((resolver) => resolver.cancel());
  const began = performance.now();
  let hasFailed = false;
  let hasTimedOut = false;
  signal.addEventListener('abort', cancel);
  try {
    for (const [i, name] of names.entries()) {
      signal.throwIfAborted();
      const { code, addresses } = await (outcomes[i] ?? ask(name));
      const found =
        hasTimedOut && code === dns.NODATA ? (await outcomeOf(resolvers[i]!.resolve6(name))).addresses : addresses;
      const isKnown = found?.every((address) => known?.includes(address));
      if (hasTimedOut && isKnown) throw unanswered('a search domain does not respond');
      if (code === undefined || code === dns.NODATA) return hasTimedOut;
      hasTimedOut ||= code === dns.TIMEOUT;
      hasFailed ||= code === dns.SERVFAIL;
      if (hasTimedOut) names.slice(outcomes.length).forEach(ask);
      else if (code !== dns.NOTFOUND && code !== dns.SERVFAIL) return false;
    }
    if (hasTimedOut) throw unanswered('no name server responds');
    if (hasFailed && performance.now() - began > promptMs) throw unanswered('the name server fails (SERVFAIL)');
    return false;
  } finally {
    signal.removeEventListener('abort', cancel);
    cancel();
  }
}

/** It has the code that the system's resolver would give. */
function unanswered(message: string): Error {
  return Object.assign(new Error(message), { code: 'EAI_AGAIN' });
}
