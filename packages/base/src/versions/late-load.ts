import { closeSync, openSync } from 'node:fs';
import { devNull } from 'node:os';
import { RaftError } from '../contracts/errors.js';

/** `require` and `import()` both read one file at a time. */
const leastDescriptors = 2;

/**
 * Wraps the loading of a module that is first needed after the start. Node remembers a failed `import()`, and a
 * `package.json` that it could not open, until the process ends. So while file descriptors are short, the returned
 * function throws `RAFT_OVERLOADED` without calling `load`.
 */
export function lateLoad<T>(load: () => T): () => T {
  let loaded: T | undefined;
  return () => {
    if (loaded === undefined) checkDescriptors();
    loaded ??= load();
    return loaded;
  };
}

function checkDescriptors(): void {
  const opened: number[] = [];
  try {
    while (opened.length < leastDescriptors) opened.push(openSync(devNull, 'r'));
  } catch (cause) {
    const { code } = cause as NodeJS.ErrnoException;
    if (code !== 'EMFILE' && code !== 'ENFILE') return;
    const message = 'a module cannot be loaded, because too many files are open. Try again later, or raise ulimit -n';
    throw new RaftError('RAFT_OVERLOADED', message, { cause, details: { retryAfterMs: 1_000 } });
  } finally {
    for (const descriptor of opened) closeSync(descriptor);
  }
}
