import { existsSync, readdirSync, statSync } from 'node:fs';
import { join, relative } from 'node:path';
import { root } from './workspace.mjs';

/** What a build reads in a member of the workspace. */
const inputs = /^(src|scripts|tsconfig|tsconfig\.json|package\.json|.*\.proto)$/;

/**
 * Turbo hashes the sources when it starts, and stores a task's output under that hash later. If a file is saved in between and the
 * edit is then undone, every later build would restore the edited output. So the task fails, and Turbo stores nothing.
 * The sources of all members count, because a generator may read those of another.
 */
export function rejectEditedSources() {
  if (process.env.RAFT_BUILD_STARTED === undefined) return;
  const started = Number(process.env.RAFT_BUILD_STARTED);
  const members = [
    ...['packages', 'apps', 'examples'].flatMap((name) => entriesOf(join(root, name))),
    join(root, 'tooling'),
  ];
  for (const member of members) {
    for (const path of entriesOf(member)) if (inputs.test(relative(member, path))) rejectIfEdited(path, started);
  }
}

/** @param {string} path @param {number} started */
function rejectIfEdited(path, started) {
  const entries = entriesOf(path);
  const sources = entries.filter((entry) => entry !== join(path, 'generated'));
  for (const source of sources) rejectIfEdited(source, started);
  const modified = Math.floor(statSync(path, { throwIfNoEntry: false })?.mtimeMs ?? 0);
  // A date in the future is from another clock. A folder's date shows deletions, unless the build itself has created `generated` in it.
  if (modified > started && modified <= Date.now() && !existsSync(join(path, 'generated'))) {
    throw new Error(`${relative(root, path)} changed during the build. Run the command again.`);
  }
}

/** Empty unless the path is a folder. @param {string} path */
function entriesOf(path) {
  const isFolder = statSync(path, { throwIfNoEntry: false })?.isDirectory();
  return isFolder ? readdirSync(path).map((name) => join(path, name)) : [];
}
