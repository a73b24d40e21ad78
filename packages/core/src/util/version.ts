import { createRequire } from 'node:module';

let known: string | undefined;

/** The version of this package; `unknown` if its `package.json` is missing, as in a bundle. */
export function coreVersion(): string {
  known ??= readVersion();
  return known;
}

function readVersion(): string {
  try {
    const manifest = createRequire(import.meta.url)('@raft/core/package.json') as { readonly version: string };
    return manifest.version;
  } catch {
    return 'unknown';
  }
}
