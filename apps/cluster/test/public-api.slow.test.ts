import { fileURLToPath } from 'node:url';
import ts from 'typescript';
import { expect, it } from 'vitest';
import { isInternal } from '../../../tooling/compat/api/internals.mjs';

const sources = fileURLToPath(new URL('../src/', import.meta.url));

/** The internal entry points, exports and members that these programs use, with all that they import. */
function internalsOf(...names: string[]): string[] {
  const options = { module: ts.ModuleKind.NodeNext, target: ts.ScriptTarget.ESNext };
  const program = ts.createProgram(
    names.map((name) => sources + name),
    options,
  );
  const checker = program.getTypeChecker();
  const found = new Set<string>();
  const visit = (node: ts.Node): void => {
    const symbol = ts.isBindingElement(node)
      ? checker.getTypeAtLocation(node.parent).getProperty((node.propertyName ?? node.name).getText())
      : checker.getSymbolAtLocation(node);
    const target = symbol && symbol.flags & ts.SymbolFlags.Alias ? checker.getAliasedSymbol(symbol) : symbol;
    if (target !== undefined && isInternal(target)) found.add(node.getText());
    ts.forEachChild(node, visit);
  };
  for (const file of program.getSourceFiles()) if (file.fileName.startsWith(sources)) visit(file);
  return [...found];
}

it('the service and the node composed by hand use public API only', () => {
  expect(internalsOf('node.ts', 'composed.ts')).toEqual([]);
  expect(internalsOf('launcher/ports.ts')).toContain("'@raft/cli/launcher'");
}, 120_000);
