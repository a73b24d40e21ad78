import { cpSync, existsSync, mkdirSync, readdirSync, rmSync, symlinkSync } from 'node:fs';
import { join, relative } from 'node:path';
import { root } from '../../scripts/lib/workspace.mjs';

/**
 * Copies the built checkout of a release, with today's build in place of its own. Its tests and its manual keep the other libraries
 * that they were written for.
 * @param {string} checkout
 * @param {string} copy
 */
export function copyWithTodaysBuild(checkout, copy) {
  const leftOut = /^(\.cache|\.git|node_modules|packages\/[^/]+\/dist)$/;
  cpSync(checkout, copy, {
    recursive: true,
    verbatimSymlinks: true,
    filter: (path) => !leftOut.test(relative(checkout, path)),
  });
  mkdirSync(join(copy, 'node_modules'));
  for (const name of readdirSync(join(checkout, 'node_modules'))) {
    symlinkSync(join(name === '@raft' ? root : checkout, 'node_modules', name), join(copy, 'node_modules', name));
  }
  for (const name of readdirSync(join(copy, 'packages'))) {
    const [old, today] = [join(copy, 'packages', name), join(root, 'packages', name)];
    symlinkSync(join(today, 'dist'), join(old, 'dist'));
    cpSync(join(today, 'package.json'), join(old, 'package.json'));
  }
  // Nest identifies a provider by its class, so the tests and the build must share one copy of Nest, as in a user's project.
  const nest = 'packages/nestjs/node_modules/@nestjs';
  if (!existsSync(join(copy, nest))) return;
  rmSync(join(copy, nest), { recursive: true });
  symlinkSync(join(root, nest), join(copy, nest));
}
