import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { root } from '../../scripts/lib/workspace.mjs';

/** @param {string} name a page of this checkout's guides, or an absolute path */
const page = (name) => readFileSync(resolve(root, 'docs/guides', name), 'utf8');

/** The page with an install block. @param {string} name */
const pageOfInstall = (name) => (['pack', 'by hand'].includes(name) ? '../../tooling/README.md' : 'install.md');

/**
 * The shell lines that a page prints below `<!-- MARK: NAME -->`.
 * @param {string} name
 */
export function printedLines(name, pageName = pageOfInstall(name), mark = 'install') {
  const lines = new RegExp(`<!-- ${mark}: ${name} -->\\s*\`\`\`sh\\n([^]*?)\`\`\``).exec(page(pageName))?.[1];
  if (lines === undefined) throw new Error(`docs/guides/${pageName} has no shell block marked "${mark}: ${name}"`);
  return lines;
}

/** What "Installing tarballs by hand" says in words: the tarballs in place of the printed ones, and pnpm's install scripts. */
const tarballSets = {
  map: { names: undefined, builds: ['protobufjs'] },
  minimal: { names: ['base-*', 'core-*', 'transport-tcp-*', 'storage-sqlite-*'], builds: [] },
  cli: { names: ['base-*', 'core-*', 'cli-*'], builds: ['protobufjs', 'classic-level'] },
  all: { names: ['*'], builds: ['protobufjs', 'classic-level', 'lmdb', 'msgpackr-extract'] },
};

/**
 * The printed line that installs tarballs by hand, adapted as the page says.
 * @param {keyof typeof tarballSets} set
 * @param {'npm' | 'pnpm'} manager
 */
export function tarballLine(set, manager) {
  const { names, builds } = tarballSets[set];
  const files = names?.map((name) => `./vendor/raft-${name}.tgz`).join(' ');
  const line = printedLines('by hand').replace(/\.\/vendor.*/, (printed) => files ?? printed);
  const pnpm = ['pnpm add', ...builds.map((name) => `--allow-build=${name}`)].join(' ');
  return manager === 'npm' ? line : line.replace('npm install', pnpm);
}

/** The program of docs/tutorial/compose-a-node.md. */
export function gettingStartedProgram() {
  const program = /```ts\n(\/\/ node\.mts.*?)```/s.exec(page('../tutorial/compose-a-node.md'))?.[1];
  if (program === undefined)
    throw new Error('docs/tutorial/compose-a-node.md has no block that begins with "// node.mts"');
  return program;
}

/**
 * A program that a page prints below a comment with its name.
 * @param {string} name
 */
export function printedProgram(name, pageName = '../../README.md', language = 'js') {
  const blocks = page(pageName).split(`\`\`\`${language}\n`);
  const program = blocks.find((block) => block.startsWith(`// ${name}\n`))?.split('```')[0];
  if (program === undefined) throw new Error(`${pageName} has no block that begins with "// ${name}"`);
  return program;
}

/**
 * The example of docs/guides/testing.md for each runner of its table, and its Jest settings for CommonJS.
 * @returns {{ runners: { name: string, program: string, command: string }[], commonJsSettings: string, nestSettings: string }}
 */
export function testingExamples() {
  const text = page('testing.md');
  const [program, commonJsSettings] = ['js', 'json'].map(
    (language) => text.split(`\`\`\`${language}\n`)[1]?.split('```')[0],
  );
  const rows = [...text.matchAll(/^\| (\w+) \| `([^`]+)` \| `([^`]+)` \|$/gm)];
  if (program === undefined || commonJsSettings === undefined || rows.length === 0) {
    throw new Error('docs/guides/testing.md lacks its example, its settings or its table of runners');
  }
  const runners = rows.map(([, name = '', module = '', command = '']) => ({
    name,
    program: program.replace("'vitest'", `'${module}'`),
    command,
  }));
  return { runners, commonJsSettings, nestSettings: text.split('```json\n')[2]?.split('```')[0] ?? '' };
}
