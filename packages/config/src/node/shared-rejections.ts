import type { Logger } from '@raft/core';

interface Source {
  readonly problem: Error | undefined;
}

/** By the logger of their node. */
const sourcesOf = new WeakMap<Logger, Source[]>();

/**
 * A node's ports often have the same certificate files, and each follows them by itself. This gives `open` a logger
 * that leaves out a rejection which another port has already logged.
 */
export function withSharedRejections<S extends Source>(logger: Logger, open: (logger: Logger) => S): S {
  const sources = sourcesOf.get(logger) ?? [];
  sourcesOf.set(logger, sources);
  const isRepeated = (error: unknown): boolean =>
    error instanceof Error && sources.some(({ problem }) => problem !== error && problem?.message === error.message);
  const source = open({
    ...logger,
    error(fields, message) {
      if (!isRepeated(Reflect.get(fields, 'err'))) logger.error(fields, message);
    },
  });
  sources.push(source);
  return source;
}
