import { existsSync } from 'node:fs';
import { homedir } from 'node:os';
import { join } from 'node:path';
import type { Doubt } from './doubts.js';
import type { Environment } from './expand.js';

/**
 * Replaces a leading `~` by the home directory. Version 0.1.0 took `~` and a stray line end literally, and a node must
 * not start empty while its data is under such a name: it stays in use, with a warning.
 */
export function resolvedPath(path: string, environment: Environment, warn: (doubt: Doubt) => void): string {
  const withLineEnd = ['\n', '\r', '\r\n'].map((end) => path + end).find(existsSync);
  if (withLineEnd !== undefined) {
    warn({
      found: 'exists with a line end after its name, which stays in use',
      must: 'be renamed while the node is stopped',
    });
    return withLineEnd;
  }
  if (!/^~(?:[/\\]|$)/.test(path)) return path;
  if (!existsSync(path)) return join(environment.HOME || homedir(), path.slice(1));
  const found = 'refers to a directory named ~ in the working directory, because that exists';
  warn({ found, must: 'begin with ./~ to keep it; or stop the node and move the files to the home directory' });
  return path;
}
