import { chmodSync } from 'node:fs';
import { resolve } from 'node:path';
import { Program } from '../processes/program.mjs';
import { root } from '../scripts/lib/workspace.mjs';
import { newFolder } from './folders.ts';

/** Stands for the user of a service. */
export const nobody = 65_534;

/**
 * Runs a program as another user. Needs root. The checkout may lie in a folder that only root can enter, so the program
 * sees it at another path, to which its arguments are changed.
 */
export function asUser(uid: number, file: string, args: readonly string[]): Program {
  const checkout = resolve(root);
  const visible = newFolder();
  chmodSync(visible, 0o755);
  const script = `mount --bind "$1" "$2" && shift 2 && exec setpriv --reuid ${uid} --regid ${uid} --clear-groups "$@"`;
  const command = [file, ...args].map((word) => word.replaceAll(`${checkout}/`, `${visible}/`));
  const options = { cwd: '/', env: { PATH: process.env.PATH } };
  return new Program('unshare', ['--mount', 'sh', '-c', script, 'sh', checkout, visible, ...command], options);
}
