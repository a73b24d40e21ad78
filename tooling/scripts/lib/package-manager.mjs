import { existsSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

/** The files that show a package manager. Lockfiles come first: settings are often left over from another one. */
const signs = {
  'pnpm-lock.yaml': 'pnpm',
  'package-lock.json': 'npm',
  'npm-shrinkwrap.json': 'npm',
  'yarn.lock': 'yarn',
  'bun.lock': 'bun',
  'bun.lockb': 'bun',
  'pnpm-workspace.yaml': 'pnpm',
  'node_modules/.pnpm': 'pnpm',
  '.yarnrc.yml': 'yarn',
};

/** Undefined if the folder has none. @param {string} folder */
export function readManifest(folder, name = 'package.json') {
  const file = join(folder, name);
  try {
    return existsSync(file) ? JSON.parse(readFileSync(file, 'utf8').replace(/^\uFEFF/, '')) : undefined;
  } catch (cause) {
    throw new Error(`${file} cannot be read (${cause}). Correct it, and repeat the command.`);
  }
}

/** The package manager of a project, or else that of the workspace around it. @param {string} project @returns {string} */
export function packageManagerOf(project) {
  for (let folder = project; ; folder = dirname(folder)) {
    const manifest = readManifest(folder);
    const has = (/** @type {string} */ file) => existsSync(join(folder, file));
    if (folder === project || has('pnpm-workspace.yaml') || manifest?.workspaces !== undefined) {
      const declared = manifest?.packageManager ?? [manifest?.devEngines?.packageManager].flat()[0]?.name;
      const found =
        /^(npm|pnpm|yarn|bun)\b/.exec(declared)?.[0] ?? Object.entries(signs).find(([file]) => has(file))?.[1];
      if (found !== undefined) return found;
    }
    if (dirname(folder) === folder) return 'npm';
  }
}

/** The root and the members of the installed npm workspace around a folder. @param {string} folder @returns {string[]} */
export function npmWorkspaceFolders(folder) {
  if (!existsSync(join(folder, 'package-lock.json')))
    return dirname(folder) === folder ? [] : npmWorkspaceFolders(dirname(folder));
  if (readManifest(folder)?.workspaces === undefined) return [];
  const paths = Object.keys(readManifest(folder, 'package-lock.json').packages ?? {});
  return paths.filter((path) => !path.includes('node_modules/')).map((path) => join(folder, path));
}
