import { RaftError } from '../contracts/errors.js';

const leastMajor = 26;

/**
 * Rejects a Node.js that is too old, because npm only warns about `engines`. Call it before anything that such a Node lacks.
 * Bun and Deno pass: the Node version that they report does not say what they can do.
 *
 * @throws {RaftError} `RAFT_UNSUPPORTED_VERSION`
 */
export function checkNodeVersion(): void {
  const { node, bun, deno } = process.versions;
  if (bun !== undefined || deno !== undefined || Number.parseInt(node, 10) >= leastMajor) return;
  const message = `@raft needs Node.js ${leastMajor} or newer, but this process runs Node.js ${node}. Upgrade Node.js: see docs/guides/upgrading.md`;
  throw new RaftError('RAFT_UNSUPPORTED_VERSION', message);
}
