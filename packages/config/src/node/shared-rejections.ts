import type { Logger } from '@raft/core';

interface Source {
  readonly problem: Error | undefined;
}

interface Ports {
  readonly sources: Source[];
  /** By its message: the sources that have reported a standing rejection since it was last logged. */
  readonly reporters: Map<string, Set<Source>>;
}

/** By the logger of their node. */
const portsOf = new WeakMap<Logger, Ports>();

/** A source reports each edit once, so its second report of a message is a new edit. */
function isRepeated({ sources, reporters }: Ports, source: Source, error: Error): boolean {
  for (const message of reporters.keys()) {
    if (!sources.some(({ problem }) => problem?.message === message)) reporters.delete(message);
  }
  const earlier = reporters.get(error.message) ?? new Set();
  const isShared = sources.some(({ problem }) => problem !== error && problem?.message === error.message);
  const isLogged = isShared && !earlier.has(source);
  reporters.set(error.message, isLogged ? earlier.add(source) : new Set([source]));
  return isLogged;
}

/**
 * A node's ports often have the same certificate files, and each follows them by itself. This gives `open` a logger
 * that leaves out a rejection which another port has already logged.
 */
export function withSharedRejections<S extends Source>(logger: Logger, open: (logger: Logger) => S): S {
  const ports: Ports = portsOf.get(logger) ?? { sources: [], reporters: new Map() };
  portsOf.set(logger, ports);
  const source: S = open({
    ...logger,
    error(fields, message) {
      const error: unknown = Reflect.get(fields, 'err');
      if (!(error instanceof Error && isRepeated(ports, source, error))) logger.error(fields, message);
    },
  });
  ports.sources.push(source);
  return source;
}
