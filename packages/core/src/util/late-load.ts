import { closeSync, openSync } from 'node:fs';
import { devNull } from 'node:os';
import { RaftError } from '../contracts/errors.js';

/** `require` reads one file at a time, and `import()` all that it knows of: up to ten for metrics and traces. */
const neededDescriptors = { require: 2, import: 11 };

/**
 * Wraps the loading of a module that is first needed after the start. Node remembers a failed `import()`, and a
 * `package.json` that it could not open, until the process ends. So while file descriptors are short, the returned
 * function throws `RAFT_OVERLOADED` without calling `load`. Give `descriptors` for a package that opens more files.
 * @internal
 */
export function lateLoad<T>(how: keyof typeof neededDescriptors, load: () => T, descriptors?: number): () => T {
  let loaded: T | undefined;
  return () => {
    if (loaded === undefined) checkDescriptors(descriptors ?? neededDescriptors[how]);
    loaded ??= load();
    return loaded;
  };
}

function checkDescriptors(count: number): void {
  const opened: number[] = [];
  try {
    while (opened.length < count) opened.push(openSync(devNull, 'r'));
  } catch (cause) {
    const { code } = cause as NodeJS.ErrnoException;
    if (code !== 'EMFILE' && code !== 'ENFILE') return;
    const message = 'a module cannot be loaded, because too many files are open. Try again later, or raise ulimit -n';
    throw new RaftError('RAFT_OVERLOADED', message, { cause, details: { retryAfterMs: 1_000 } });
  } finally {
    for (const descriptor of opened) closeSync(descriptor);
  }
}
