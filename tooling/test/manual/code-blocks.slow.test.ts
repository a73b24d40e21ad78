import { spawnSync } from 'node:child_process';
import { dirname, join } from 'node:path';
import ts from 'typescript';
import { expect, it } from 'vitest';
import { parseAllDocuments } from 'yaml';
import { root } from '../../scripts/lib/workspace.mjs';
import { blocksIn } from './pages.ts';

const options = {
  strict: true,
  noEmit: true,
  module: ts.ModuleKind.NodeNext,
  target: ts.ScriptTarget.ESNext,
  types: ['node'],
  typeRoots: [join(root, 'node_modules/@types')],
  skipLibCheck: true,
  allowJs: true,
  experimentalDecorators: true,
};

/** Each block is a module. It imports what the package of its page has, and then what the tooling has. */
function compile(blocks) {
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
  host.resolveModuleNameLiterals = (literals, from, _redirect, _options, source) =>
    literals.map((literal) => {
      const mode = ts.getModeForUsageLocation(source, literal, options);
      const resolve = (file) => ts.resolveModuleName(literal.text, file, options, host, cache, undefined, mode);
      const found = resolve(from);
      return found.resolvedModule === undefined && files.has(from) ? resolve(join(root, 'tooling/block.mts')) : found;
    });
  const program = ts.createProgram([...files.keys()], options, host);
  return [...files].flatMap(([name, { place }]) => {
    const source = program.getSourceFile(name);
    return [...program.getSyntacticDiagnostics(source), ...program.getSemanticDiagnostics(source)].map(
      ({ messageText }) => `${place}: ${ts.flattenDiagnosticMessageText(messageText, ' ')}`,
    );
  });
}

it('every TypeScript block compiles in strict mode', () => {
  const wrong = { path: 'README.md', place: 'wrong', context: '', code: "import { Nothing } from '@raft/core';" };
  const blocks = blocksIn('ts', 'typescript', 'js');
  expect(blocks.length).toBeGreaterThan(30);
  expect(compile([...blocks, wrong])).toEqual([expect.stringMatching(/^wrong: .*no exported member/)]);
}, 180_000);

it('every shell block parses', () => {
  const problems = blocksIn('sh').flatMap(({ code, place }) => {
    const { status, stderr } = spawnSync('bash', ['-n'], { input: code, encoding: 'utf8' });
    return status === 0 ? [] : [`${place}: ${stderr}`];
  });
  expect(problems).toEqual([]);
}, 60_000);

it('every YAML and JSON block parses', () => {
  const problems = blocksIn('yaml', 'json').flatMap(({ code, place }) =>
    parseAllDocuments(code).flatMap(({ errors }) => errors.map(({ message }) => `${place}: ${message}`)),
  );
  expect(problems).toEqual([]);
});
