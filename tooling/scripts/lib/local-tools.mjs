import { join } from 'node:path';
import { root } from './workspace.mjs';

/**
 * A tool that the workspace has installed, run by this very Node.
 * @param {string} path
 * @param {string[]} args
 * @returns {import('../../processes/command.mjs').Command}
 */
export function localTool(path, args) {
  return { file: process.execPath, args: [join(root, 'node_modules', path), ...args] };
}

/**
 * The native compiler, which takes a quarter of the time. The JavaScript one is installed for its API.
 * @param {string[]} args
 */
export function compiler(args) {
  return localTool('typescript-native/bin/tsc', args);
}
