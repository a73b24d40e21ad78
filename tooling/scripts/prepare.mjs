/**
 * The `prepare` and `prepublish` scripts, which npm and pnpm run in their clone when this repository is installed from a git URL.
 * It builds all packages into `dist/`, where the root manifest exports `@raft/NAME` as `raft/NAME`.
 */
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join, relative, sep } from 'node:path';
import { buildPackage } from './lib/build-package.mjs';
import { requireNode } from './lib/node-version.mjs';
import { copyPackage, exportedFile, packages } from './lib/packages.mjs';
import { inPublishingOrder } from './lib/publishing.mjs';
import { root } from './lib/workspace.mjs';

const dist = join(root, 'dist');

const isPnpmWorkspace = existsSync(join(root, 'node_modules', '.pnpm'));

// npm runs only `prepare`. pnpm runs that after a contributor's install too, which needs none of this.
// `prepack` cannot serve instead: it would also run before every `npm run pack`.
if (process.argv[2] === (isPnpmWorkspace ? 'prepublish' : 'prepare')) {
  requireNode();
  if (!isPnpmWorkspace) linkPackages();
  // Without Turbo, which needs pnpm's workspace.
  // Without checks: npm has installed the root's dependencies only, not the types that each package is developed with.
  for (const { path } of inPublishingOrder()) await buildPackage(path, ['--noCheck']);
  assemble();
}

/** npm does not know pnpm's workspace, so the packages cannot find each other until they are linked. */
function linkPackages() {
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
