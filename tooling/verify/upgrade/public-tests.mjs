/** Finds the tests of a release that use only its public API, and points that API at today's build. */
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { pathToFileURL } from 'node:url';
import ts from 'typescript';
import { root } from '../../scripts/lib/workspace.mjs';

/** Such a test replaces modules, compiles sources, or needs a server or the simulator. */
const isNotAProgram = /\bvi\.(mock|doMock)\(|vitest\/bundle|\/services\/|testing\/simulator|src\/simulator|playwright/;

/** @param {string} folder @param {string} ending */
export const filesIn = (folder, ending) =>
  readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((path) => path.endsWith(ending))
    .map((path) => join(folder, path));

/**
 * Replaces each source file in the copy of a release by today's public exports of its package. Returns the test files that need
 * nothing else, each with the files that it imports. Their paths are relative to the copy.
 * @param {string} copy
 */
export async function redirectSources(copy) {
  /** The names that each source file now exports. @type {Map<string, string[]>} */
  const exported = new Map();
  const packages = readdirSync(join(copy, 'packages'));
  for (const name of packages) {
    const entries = await entriesOf(name);
    for (const file of filesIn(join(copy, 'packages', name, 'src'), '.ts')) {
      const text = readFileSync(file, 'utf8');
      const words = new Set(text.match(/\w+/g));
      const own = [...entries].filter(([one]) => words.has(one));
      exported.set(
        file,
        own.map(([one]) => one),
      );
      const lines = own.map(([one, entry]) => `export { ${one} } from ${JSON.stringify(entry)};\n`);
      // Some tests compare the manual with the text of a source file.
      writeFileSync(file, `${lines.join('')}/*\n${text.replaceAll('*/', '* /')}*/\n`);
    }
  }
  const tests = packages.flatMap((name) => filesIn(join(copy, 'packages', name, 'test'), '.test.ts'));
  return [...tests, join(copy, 'tooling/test/quick-start.test.ts')].flatMap((test) => {
    const files = new Set([test]);
    for (const file of files) {
      if (isNotAProgram.test(readFileSync(file, 'utf8'))) return [];
      for (const { target, names } of importsOf(file)) {
        const available = exported.get(target);
        if (available === undefined) files.add(target);
        else if (names.some((one) => !available.includes(one))) return [];
      }
    }
    return [{ test: relative(copy, test), files: [...files].map((file) => relative(copy, file)) }];
  });
}

/** The built file of each name that a package exports today. @param {string} name */
async function entriesOf(name) {
  const folder = join(root, 'packages', name);
  /** @type {Map<string, string>} */
  const entries = new Map();
  for (const target of Object.values(JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8')).exports)) {
    if (!target.default?.endsWith('.js')) continue;
    const file = join(folder, target.default);
    for (const one of Object.keys(await import(pathToFileURL(file).href)))
      if (!entries.has(one)) entries.set(one, file);
  }
  return entries;
}

/** The relative imports of a file, with the names of the values that each takes. @param {string} file */
function importsOf(file) {
  const source = ts.createSourceFile(file, readFileSync(file, 'utf8'), ts.ScriptTarget.Latest);
  return source.statements.flatMap((statement) => {
    if (!ts.isImportDeclaration(statement) && !ts.isExportDeclaration(statement)) return [];
    const path = statement.moduleSpecifier?.getText(source).slice(1, -1);
    if (!path?.startsWith('.') || /^\w+ type /.test(statement.getText(source))) return [];
    const target = [path, path.replace(/\.js$/, '.ts')].map((one) => join(dirname(file), one)).find(existsSync);
    const bindings = ts.isImportDeclaration(statement) ? statement.importClause?.namedBindings : statement.exportClause;
    const elements = bindings !== undefined && 'elements' in bindings ? [...bindings.elements] : [];
    const names = elements.filter((one) => !one.isTypeOnly).map((one) => (one.propertyName ?? one.name).text);
    return target === undefined ? [] : [{ target, names }];
  });
}
