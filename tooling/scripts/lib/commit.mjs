import { execFileSync } from 'node:child_process';
import { root } from './workspace.mjs';

/** The commit that is measured, and whether anything differs from it. */
export function describeCommit() {
  try {
    const head = git('rev-parse', 'HEAD').trim();
    return { head, dirty: git('status', '--porcelain') !== '' };
  } catch {
    return { head: 'unknown', dirty: true };
  }
}

/** @param {string[]} command */
function git(...command) {
  return execFileSync('git', command, { cwd: root, encoding: 'utf8', stdio: ['ignore', 'pipe', 'ignore'] });
}
