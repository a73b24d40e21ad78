import { join } from 'node:path';
import ts from 'typescript';
import { expect, test } from 'vitest';
import { root } from '../scripts/lib/workspace.mjs';
import { sourcesIn } from '../vitest/sources.ts';

/** They pin the versions of what they use. Coordination shares its version with the map. */
const mayUse = (user: string, owner: string) =>
  user === owner || ['node', 'config', 'cli'].includes(user) || (user === 'coordination' && owner === 'kv');

const packageOf = (file: string) => /packages\/([^/]+)\/src\//.exec(file)?.[1];

function isInternal(declaration: ts.Node): boolean {
  if (ts.isSourceFile(declaration)) return /^ \* @internal\n \* @module$/m.test(declaration.text);
  return ts.getJSDocTags(declaration).some(({ tagName }) => tagName.text === 'internal');
}

/** What a name or a module specifier refers to. The name of a property also refers to the member that it implements or reads. */
function symbolsAt(node: ts.Node, checker: ts.TypeChecker): (ts.Symbol | undefined)[] {
  const { parent } = node;
  if (ts.isStringLiteral(node)) return [checker.getSymbolAtLocation(node)];
  if (!ts.isIdentifier(node)) return [];
  const symbol = checker.getSymbolAtLocation(node);
  const holder = parent.name === node ? parent.parent : parent;
  const types = ts.isObjectLiteralExpression(holder)
    ? [checker.getContextualType(holder)]
    : ts.isClassLike(holder)
      ? (holder.heritageClauses ?? []).flatMap(({ types }) => types.map((type) => checker.getTypeAtLocation(type)))
      : ts.isObjectBindingPattern(holder)
        ? [checker.getTypeAtLocation(holder)]
        : [];
  return [
    symbol?.flags & ts.SymbolFlags.Alias ? checker.getAliasedSymbol(symbol) : symbol,
    ...types.map((type) => type?.getNonNullableType().getProperty(node.text)),
  ];
}

test("only coordination and the three assemblies use another package's internals, except base's", {
  timeout: 300_000,
}, () => {
  const { fileNames, options } = ts.getParsedCommandLineOfConfigFile(
    join(root, 'tooling/tsconfig/api-docs.json'),
    {},
    ts.sys,
  );
  const program = ts.createProgram(fileNames, options);
  const checker = program.getTypeChecker();
  const uses = new Map<string, boolean>();
  for (const file of program.getSourceFiles()) {
    const user = packageOf(file.fileName);
    const see = (node: ts.Node): void => {
      for (const declaration of symbolsAt(node, checker).flatMap((symbol) => symbol?.declarations ?? [])) {
        const owner = packageOf(declaration.getSourceFile().fileName);
        if (owner !== undefined && owner !== user && isInternal(declaration)) {
          uses.set(`${user} uses ${node.text} of ${owner}`, node.text === '@raft/base/internal' || mayUse(user, owner));
        }
      }
      ts.forEachChild(node, see);
    };
    if (user !== undefined) see(file);
  }
  expect([...uses.keys()]).toEqual(
    expect.arrayContaining(['coordination uses @raft/kv/internal of kv', 'config uses failStart of core']),
  );
  expect([...uses].filter(([, isAllowed]) => !isAllowed).map(([use]) => use)).toEqual([]);
});

test('no two packages share a hidden key', () => {
  const uses = sourcesIn('src').flatMap(({ path, text }) =>
    [...text.matchAll(/Symbol\.for\('(@?raft[^']*)'/g)].map(([, key]) => [key, packageOf(path)]),
  );
  expect(uses.length).toBeGreaterThan(0);
  expect(uses.filter(([key, name]) => uses.some(([other, owner]) => other === key && owner !== name))).toEqual([]);
});
