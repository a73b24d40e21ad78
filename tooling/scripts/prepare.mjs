/**
 * The `prepare` script, which npm and pnpm run in their clone when this repository is installed from a git URL. It builds all
 * packages into `dist/`, where the root manifest exports `@raft/NAME` as `raft/NAME`.
 */
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join, relative, sep } from 'node:path';
import { build } from './lib/build.mjs';
import { requireNode } from './lib/node-version.mjs';
import { copyPackage, exportedFile, packages } from './lib/packages.mjs';
import { root } from './lib/workspace.mjs';

const dist = join(root, 'dist');

if (process.env.WORKSPACE_SETUP === undefined) {
  requireNode();
  linkPackages();
  // Without checks: npm has installed the root's dependencies only, not the types that each package is developed with.
  await build(['--noCheck', ...[...packages.values()].map(({ path }) => path)]);
  assemble();
}

/** npm does not know pnpm's workspace, so the packages cannot find each other until they are linked. */
function linkPackages() {
  if (existsSync(join(root, 'node_modules', '.pnpm'))) return;
  for (const [name, { path }] of packages) {
    const link = join(root, 'node_modules', name);
    mkdirSync(dirname(link), { recursive: true });
    if (!existsSync(link)) symlinkSync(path, link, 'junction');
  }
}

function assemble() {
  rmSync(dist, { recursive: true, force: true });
  for (const source of packages.values()) {
    copyPackage(source, join(dist, source.folder));
    const built = join(dist, source.folder, 'dist');
    for (const file of readdirSync(built, { recursive: true, encoding: 'utf8' })) {
      if (/\.(?:js|d\.ts)$/.test(file)) makeImportsRelative(join(built, file));
    }
  }
}

/**
 * Inside one installed package the `@raft/…` names do not resolve.
 * @param {string} file
 */
function makeImportsRelative(file) {
  const imports = /(?<=\b(?:from |import |import\())(['"])(@raft\/[\w./-]+)\1/g;
  const text = readFileSync(file, 'utf8').replace(imports, (whole, quote, specifier) => {
    const target = exportedFile(specifier);
    if (target === undefined) return whole;
    return `${quote}./${relative(dirname(file), join(dist, target)).replaceAll(sep, '/')}${quote}`;
  });
  writeFileSync(file, text);
}
