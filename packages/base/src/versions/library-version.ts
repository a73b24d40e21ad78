import { RaftError } from '../contracts/errors.js';

/** The major versions of an optional library that we support. */
export interface Majors {
  readonly from: number;
  readonly to: number;
  /** Versions below this one are refused. Default: none is. */
  readonly refusedBelow?: number;
}

const warned = new Set<string>();

/**
 * Checks an optional peer dependency when it is used. Its range in our manifests is `*`, because npm enforces any other
 * range even on applications that have the library only for themselves. An untested version gives one warning: it may
 * well work.
 *
 * @param importer The URL of the module that loads the library.
 *
 * @throws {RaftError} `RAFT_INVALID_CONFIG`
 */
export function checkLibrary(name: string, { from, to, refusedBelow = 0 }: Majors, importer: string): void {
  const version = installedVersion(name, importer);
  if (version === undefined) return;
  const major = Number.parseInt(version, 10);
  if (major >= from && major <= to) return;
  const next = `npm install ${name}@${major < from ? from : to}`;
  if (major < refusedBelow) {
    throw new RaftError(
      'RAFT_INVALID_CONFIG',
      `${name} is installed in version ${version}, which is too old. Run ${next}`,
    );
  }
  if (warned.has(name)) return;
  warned.add(name);
  process.emitWarning(`@raft is not tested with ${name} ${version}. If it fails, run ${next}`, 'RaftVersionWarning');
}

/**
 * Reads the library's `package.json` from disk, because a package need not export it. A bundle or a browser has none.
 */
function installedVersion(name: string, importer: string): string | undefined {
  try {
    const { existsSync, readFileSync } = process.getBuiltinModule('node:fs');
    const folders = process.getBuiltinModule('node:module').createRequire(importer).resolve.paths(name) ?? [];
    const file = folders.map((folder) => `${folder}/${name}/package.json`).find((one) => existsSync(one));
    // `trim` also removes a byte order mark.
    return file && JSON.parse(readFileSync(file, 'utf8').trim()).version;
  } catch {
    return undefined;
  }
}
