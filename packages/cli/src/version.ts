import { createRequire } from 'node:module';

/** The version of this package; `unknown` in a bundle without its `package.json`. */
export function cliVersion(): string {
  try {
    return (createRequire(import.meta.url)('@raft/cli/package.json') as { readonly version: string }).version;
  } catch {
    return 'unknown';
  }
}
