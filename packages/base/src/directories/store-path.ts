/**
 * A relative path names another place in each working directory, and a node that starts in the wrong one would serve an
 * empty state. So a new store needs a working directory that belongs to the application.
 */
import { existsSync, realpathSync, statSync } from 'node:fs';
import { delimiter, dirname, isAbsolute, join, resolve } from 'node:path';
import { RaftError } from '../contracts/errors.js';
import { storeTypesIn } from './store-types.js';

/**
 * Returns the absolute path of a store's file or directory. `option` names it in errors.
 *
 * @throws {RaftError} `RAFT_INVALID_CONFIG` for a URL, and for a relative path without a store if the working directory is
 * not a folder of the project, the program or one of `configFiles`, or if another of those folders has the store.
 */
export function storePath(path: string, option: string, configFiles: readonly string[] = []): string {
  const absolute = resolve(path);
  if (isAbsolute(path) || hasStore(absolute)) return absolute;
  // Not quoted, because it may have a password.
  if (/^[a-z][a-z\d+.-]+:\/\//i.test(path)) throw rejection(`${option} is a URL. Give a path on a local disk`);
  const [, program] = process.argv;
  // Under pm2, the program is pm2's own wrapper.
  const files = [program ?? [], process.env.pm_exec_path || [], configFiles].flat();
  const homes = [...files.flatMap(foldersAround), ...stateDirectories()];
  const problem = `${option} is the relative path '${path}', and ${absolute} has no store, so the node would start empty`;
  const orElse = 'or give an absolute path (CHANGELOG.md, 0.15.0, step 11)';
  const used = homes.find((home) => hasStore(resolve(home, path)));
  if (used !== undefined) {
    throw rejection(`${problem}. There is one in ${resolve(used, path)}: start in ${used}, ${orElse}`);
  }
  // Without a program, as in the REPL, the working directory is all that the user can mean.
  if (program === undefined || exists(absolute) || exists('package.json') || homes.includes(real('.'))) return absolute;
  throw rejection(`${problem}. Start in the folder of the project or of its configuration file, ${orElse}`);
}

const rejection = (problem: string): RaftError =>
  new RaftError('RAFT_INVALID_CONFIG', problem, { details: { problems: [problem] } });

/** The folder of a file, and those above it as far as its project reaches. The root is where service managers start. */
function foldersAround(file: string): string[] {
  // `node .` names the folder itself.
  const isFolder = attempt(() => statSync(file).isDirectory());
  // A deploy may link the file, its folder, or both.
  return (isFolder ? [real(file)] : [dirname(real(file)), real(dirname(file))]).flatMap((own) => {
    const folders = [own];
    for (let folder = own; !exists(join(folder, 'package.json'));) {
      folder = dirname(folder);
      if (folder === dirname(folder)) break;
      folders.push(folder);
    }
    return folders;
  });
}

/** What systemd has made for the data of a service with `StateDirectory=`. */
const stateDirectories = (): string[] => process.env.STATE_DIRECTORY?.split(delimiter).filter(Boolean).map(real) ?? [];

const hasStore = (path: string): boolean =>
  attempt(() => statSync(path).isFile() || storeTypesIn(path).length > 0) ?? false;

const exists = (path: string): boolean => attempt(() => existsSync(path)) ?? false;

const real = (path: string): string => attempt(() => realpathSync(path)) ?? resolve(path);

/** A path may be missing, or out of reach, as under Node's permission model. */
function attempt<T>(read: () => T): T | undefined {
  try {
    return read();
  } catch {
    return undefined;
  }
}
