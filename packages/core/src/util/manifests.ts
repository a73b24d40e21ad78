/** Reads the `package.json` of applications and installed packages. None may be found, as in a bundle or a browser. */

type Ranges = Readonly<Record<string, string>>;

export interface Manifest {
  readonly name: string;
  readonly version: string;
  readonly dependencies?: Ranges;
  readonly devDependencies?: Ranges;
  readonly peerDependencies?: Ranges;
}

/**
 * Reads the file, because a package need not export its manifest.
 * @param importer The URL or path of a file that could import the package.
 */
export function installedManifest(name: string, importer: string): Manifest | undefined {
  try {
    const folders = process.getBuiltinModule('node:module').createRequire(importer).resolve.paths(name) ?? [];
    return readFirst(folders.map((folder) => `${folder}/${name}/package.json`));
  } catch {
    return undefined;
  }
}

/** The manifest of the package that contains a file or directory, and where it is. */
export function enclosingManifest(path: string): { manifest: Manifest; file: string } | undefined {
  try {
    const { dirname, join } = process.getBuiltinModule('node:path');
    for (let folder = process.getBuiltinModule('node:fs').realpathSync(path); ; folder = dirname(folder)) {
      const file = join(folder, 'package.json');
      const manifest = readFirst([file]);
      if (manifest) return { manifest, file };
      if (dirname(folder) === folder) return undefined;
    }
  } catch {
    return undefined;
  }
}

function readFirst(files: readonly string[]): Manifest | undefined {
  const { existsSync, readFileSync } = process.getBuiltinModule('node:fs');
  const file = files.find((one) => existsSync(one));
  // `trim` also removes a byte order mark.
  return file && JSON.parse(readFileSync(file, 'utf8').trim());
}
