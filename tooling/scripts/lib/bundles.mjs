/**
 * Node spends about a millisecond on each module that it imports, and a member's packages have more than 500. So a package
 * whose tsconfig.json extends `bundled.json` gets its declarations from the compiler, and its JavaScript from here: a file
 * for each entry point, and chunks for what they share.
 */
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, isAbsolute, join } from 'node:path';
import { isEmbeddedLibrary } from './embedded.mjs';
import { filesIn } from './files.mjs';

/** Modules that are found by their path, and not through `exports`. @type {Record<string, string[]>} */
const otherEntries = {
  // `npm run pin` reads the routes from the build of a release.
  '@raft/admin-http': ['routes/index'],
  // The member's thread, and what the simulator and `npm run pin` use.
  '@raft/node': ['thread/raft-thread', 'machines/client', 'machines/map-with-machines', 'machines/source'],
};

/** @param {string} path of a package */
export const isBundled = (path) => readFileSync(join(path, 'tsconfig.json'), 'utf8').includes('/bundled.json');

/** @param {string} path @param {import('./packages.mjs').Manifest} manifest */
export async function bundle(path, manifest) {
  const { build } = await import('rolldown');
  const dist = join(path, 'dist');
  const entries = Object.values(manifest.publishConfig.exports).flatMap((target) =>
    typeof target === 'string' ? [] : target.default.slice('./dist/'.length, -'.js'.length),
  );
  entries.push(...(otherEntries[manifest.name] ?? []));
  const { output } = await build({
    cwd: path,
    input: Object.fromEntries(entries.map((entry) => [entry, `src/${entry}.ts`])),
    platform: 'node',
    // A CommonJS file stays one, so that an application's bundler sees what it requires.
    external: (id) => id.endsWith('.cjs') || !isEmbedded(id),
    makeAbsoluteExternalsRelative: true,
    resolve: { mainFields: ['module', 'main'] },
    transform: { target: 'es2025' },
    write: false,
    output: {
      dir: dist,
      // Without a hash, so that a build that is restored from the cache overwrites the chunks of another.
      chunkFileNames: 'shared-[name].js',
      postBanner: ({ moduleIds }) => licences(moduleIds).join('\n'),
      comments: { annotation: true, jsdoc: false, legal: false },
      keepNames: true,
      minifyInternalExports: false,
      sourcemap: true,
      sourcemapExcludeSources: true,
    },
  });
  const files = new Map(output.map((file) => [file.fileName, file.type === 'chunk' ? file.code : file.source]));
  for (const name of filesIn(join(path, 'src'), /\.cjs$/)) {
    let loader = readFileSync(join(path, 'src', name), 'utf8');
    for (const library of loader.match(/(?<=require\(')[^']+/g)?.filter(isEmbeddedLibrary) ?? []) {
      files.set(join(dirname(name), `${library}.cjs`), await commonJsBundle(path, library));
      loader = loader.replace(`require('${library}')`, `require('./${library}.cjs')`);
    }
    files.set(name, loader);
  }
  for (const [name, content] of files) {
    mkdirSync(dirname(join(dist, name)), { recursive: true });
    writeFileSync(join(dist, name), content);
  }
}

/** The runtime is the bundler's own, for `using` declarations. @param {string} id */
function isEmbedded(id) {
  return isAbsolute(id) || /^(\.|@oxc-project\/runtime\/)/.test(id) || isEmbeddedLibrary(id);
}

/** A library that is loaded on demand, with its dependencies, as one file. @param {string} path @param {string} library */
async function commonJsBundle(path, library) {
  const { build } = await import('rolldown');
  const { output } = await build({
    cwd: path,
    input: createRequire(join(path, 'package.json')).resolve(library),
    platform: 'node',
    write: false,
    output: { format: 'cjs', comments: false, postBanner: ({ moduleIds }) => licences(moduleIds).join('\n') },
  });
  return output[0].code;
}

/** A comment with the licence of each library that is among the modules. @param {string[]} modules */
function licences(modules) {
  const folders = modules.flatMap((id) => /^.*node_modules[\\/](@[^\\/]+[\\/])?[^\\/]+/.exec(id)?.[0] ?? []);
  return [...new Set(folders)].sort().map((folder) => {
    const { name, version, license } = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'));
    const file = readdirSync(folder).find((one) => /^licen[cs]e/i.test(one));
    const text = file === undefined ? license : readFileSync(join(folder, file), 'utf8');
    return `/*! This file contains parts of ${name} ${version}.\n\n${text}*/`;
  });
}
