/** Bundles the console into one page, which @raft/admin-http serves. */
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { build } from 'rolldown';

const folder = new URL('../src/', import.meta.url);
const { resolve } = createRequire(import.meta.url);
const parser = createRequire(new URL('../../../packages/coordination/', import.meta.url)).resolve('cron-parser');
/** The licence file of each library in the page. */
const libraries = {
  preact: join(resolve('preact/package.json'), '../LICENSE'),
  uplot: join(resolve('uplot/package.json'), '../LICENSE'),
  'cron-parser': join(parser, '../../LICENSE'),
  luxon: join(createRequire(parser).resolve('luxon/package.json'), '../LICENSE.md'),
};

/** The manifests of those libraries. */
export const manifests = Object.values(libraries).map((file) => join(dirname(file), 'package.json'));

/** @param {string} path relative to src/ */
const read = (path) => readFileSync(new URL(path, folder), 'utf8');

/** The module that holds the page, and what a browser may do with it: run only this script, and connect only to its server. */
export async function generate() {
  const style = readFileSync(resolve('uplot/dist/uPlot.min.css'), 'utf8') + read('style.css');
  const licences = Object.entries(libraries)
    .map(([name, file]) => `${name}\n\n${readFileSync(file, 'utf8')}`)
    .join('\n');
  const script = await bundled('main.tsx');
  const page = read('index.html')
    .replace('licences', () => licences)
    .replace('/* style */', () => style)
    .replace('/* script */', () => script);
  const policy = [
    "default-src 'none'",
    `script-src '${hashOf(script)}'`,
    `style-src '${hashOf(style)}'`,
    "connect-src 'self'",
    'img-src data:',
    "base-uri 'none'",
    "form-action 'none'",
    "frame-ancestors 'none'",
  ].join('; ');
  const module = [
    '// Generated from apps/dashboard by its scripts/generate.mjs. Do not edit.',
    `export const page: string = ${JSON.stringify(page)};`,
    `export const policy: string = ${JSON.stringify(policy)};`,
    '',
  ];
  return { 'packages/admin-http/src/generated/page.ts': module.join('\n') };
}

/** @param {string} text */
function hashOf(text) {
  return `sha256-${createHash('sha256').update(text).digest('base64')}`;
}

/**
 * The script with everything that it imports.
 *
 * @param {string} entry
 * @returns {Promise<string>}
 */
async function bundled(entry) {
  const { output } = await build({
    input: fileURLToPath(new URL(entry, folder)),
    cwd: fileURLToPath(folder),
    platform: 'browser',
    // The page is bundled before the packages are compiled, so it takes their sources.
    resolve: { conditionNames: ['@raft/source', 'browser', 'import', 'default'] },
    tsconfig: false,
    transform: { target: 'es2022', jsx: { runtime: 'automatic', importSource: 'preact' } },
    // Only unused parts of the packages import Node's modules, or the page itself.
    external: [/^node:/, /\/generated\/page\.js$/],
    treeshake: { moduleSideEffects: false },
    write: false,
    output: { format: 'iife', minify: true, comments: false },
  });
  return output[0].code.trim();
}
