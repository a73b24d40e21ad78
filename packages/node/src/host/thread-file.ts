import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';

export const bundlerAdvice =
  "the file of the thread of @raft/node was not found, so a bundler has probably copied the package. Keep it out of the bundle: serverExternalPackages: ['@raft/node'] in Next.js, or --external:@raft/node in esbuild";

/** The program of the thread; undefined if this module was bundled. */
export function threadFile(): string | undefined {
  // A compiler to CommonJS, as under Jest, knows only this form.
  const url = import.meta.url;
  // A bundle in CommonJS has no URL.
  if (typeof url !== 'string' || !url.startsWith('file:')) return undefined;
  const file = join(dirname(fileURLToPath(url)), '..', '..', 'dist', 'thread', 'main.js');
  return existsSync(file) ? file : undefined;
}
