import { closeSync, openSync } from 'node:fs';
import { devNull } from 'node:os';
import { RaftError } from '../contracts/errors.js';

/** For a loader that reads one file at a time, as `require` does. */
const leastDescriptors = 2;
/** The `import()` of older versions of Node opens all files that it knows of: up to ten for metrics and traces. */
const importDescriptors = 11;

/** Whether `import()` reads one file at a time. These are the oldest versions in which that was measured. */
function importsInTurn(): boolean {
  const [major = 0, minor = 0, patch = 0] = process.versions.node.split('.').map(Number);
  return major >= 26 || (major === 24 && minor >= 16) || (major === 22 && minor * 100 + patch >= 2_203);
}

/**
 * Wraps the loading of a module that is first needed after the start. Node remembers a failed `import()`, and a
 * `package.json` that it could not open, until the process ends. So while file descriptors are short, the returned
 * function throws `RAFT_OVERLOADED` without calling `load`. Give `descriptors` for a package that opens more files.
 */
export function lateLoad<T>(how: 'require' | 'import', load: () => T, descriptors = importDescriptors): () => T {
  const needed = how === 'require' || importsInTurn() ? leastDescriptors : descriptors;
  let loaded: T | undefined;
  return () => {
    if (loaded === undefined) checkDescriptors(needed);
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
