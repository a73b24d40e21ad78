import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';

export const bundlerAdvice =
  "the file of the thread of @raft/node was not found, so a bundler has probably copied the package. Keep it out of the bundle: serverExternalPackages: ['@raft/node'] in Next.js, or --external:@raft/node in esbuild";

/** The path of the thread's entry file; undefined if this module was bundled. */
export function threadFile(): string | undefined {
  // Do not destructure `import.meta`: compilers to CommonJS, as under Jest, only translate `import.meta.url`.
  const url = import.meta.url;
  // A bundle in CommonJS has no URL.
  if (typeof url !== 'string' || !url.startsWith('file:')) return undefined;
  // This module is directly in `src` or in `dist`. The file's name is one that an application's own `dist` does not have.
  const file = join(dirname(fileURLToPath(url)), '..', 'dist', 'thread', 'raft-thread.js');
  return existsSync(file) ? file : undefined;
}
