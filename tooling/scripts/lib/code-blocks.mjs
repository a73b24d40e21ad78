import { readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import ts from 'typescript';

const fenced = /^ *```(\w*)(.*)\n([\s\S]*?)^ *```$/gm;

/**
 * A Markdown page, with its code blocks and the text outside them.
 * @param {string} root
 * @param {string} path
 */
export function readPage(root, path) {
  const text = readFileSync(join(root, path), 'utf8');
  const blocks = [...text.matchAll(fenced)].map(({ 1: language = '', 3: code = '', index }) => {
    const before = text.slice(0, index);
    // A `context:` comment declares names for the block right after it, and for later blocks without imports.
    const comment = [...before.matchAll(/<!-- context:([\s\S]*?)-->\s*/g)].at(-1);
    const applies = comment !== undefined && (comment.index + comment[0].length === index || !/^import /m.test(code));
    const context = applies ? (comment[1] ?? '') : '';
    return { language, code, context, place: `${path}:${before.split('\n').length}` };
  });
  return { path, blocks, prose: text.replaceAll(fenced, '') };
}

/**
 * Returns the type errors. Each block is a module. It imports what the package of its page has, and then what any other has.
 * A relative path may start at the root of the checkout. `./NAME.mts` is the block of the same page that begins with `// NAME.mts`.
 * @param {string} root
 * @param {{ path: string, place: string, code: string, context: string }[]} blocks
 */
export function compileBlocks(root, blocks) {
  const options = {
    strict: true,
    noEmit: true,
    module: ts.ModuleKind.NodeNext,
    target: ts.ScriptTarget.ESNext,
    types: ['node'],
    typeRoots: [join(root, 'node_modules/@types')],
    skipLibCheck: true,
    allowJs: true,
    allowImportingTsExtensions: true,
    experimentalDecorators: true,
    paths: { '$app/env': [join(root, 'tooling/test/fixtures/sveltekit-env.d.mts')] },
  };
  const files = new Map(
    blocks.map((block, n) => [join(root, dirname(block.path), `block-${n}.mts`).replaceAll('\\', '/'), block]),
  );
  const host = ts.createCompilerHost(options);
  host.jsDocParsingMode = ts.JSDocParsingMode.ParseNone;
  const { readFile } = host;
  host.readFile = (name) => {
    const block = files.get(name);
    return block === undefined ? readFile(name) : `${block.code}\n${block.context}\nexport {};`;
  };
  const cache = ts.createModuleResolutionCache(root, (name) => name, options);
  const folders = ['tooling', ...readdirSync(join(root, 'packages')).map((name) => `packages/${name}`), '.'];
  const fallbacks = folders.map((folder) => join(root, folder, 'block.mts'));
  host.resolveModuleNameLiterals = (literals, from, _redirect, _options, source) =>
    literals.map((literal) => {
      const isImported = (/** @type {(typeof blocks)[number]} */ { path, code }) =>
        path === files.get(from)?.path && code.startsWith(`// ${literal.text.slice('./'.length)}\n`);
      const sibling = [...files].find(([, block]) => isImported(block))?.[0];
      if (sibling !== undefined) return { resolvedModule: { resolvedFileName: sibling, extension: ts.Extension.Mts } };
      const mode = ts.getModeForUsageLocation(source, literal, options);
      const resolve = (/** @type {string} */ file) =>
        ts.resolveModuleName(literal.text, file, options, host, cache, undefined, mode);
      const places = [from, ...(files.has(from) ? fallbacks : [])];
      return resolve(places.find((place) => resolve(place).resolvedModule !== undefined) ?? from);
    });
  const program = ts.createProgram([...files.keys()], options, host);
  return [...files].flatMap(([name, { place }]) => {
    const source = program.getSourceFile(name);
    return [...program.getSyntacticDiagnostics(source), ...program.getSemanticDiagnostics(source)].map(
      ({ messageText }) => `${place}: ${ts.flattenDiagnosticMessageText(messageText, ' ')}`,
    );
  });
}
