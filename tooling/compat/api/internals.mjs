import ts from 'typescript';
import { loadVersions } from './declarations.mjs';

/** The releases up to 0.3.0, which promised their internal exports too. */
export const releasesWithFrozenInternals = ['0.0.0', '0.1.0', '0.2.0', '0.3.0'];

/** Whether an export, a member or a whole entry point is marked `@internal`. @param {ts.Symbol} symbol */
export function isInternal(symbol) {
  return (symbol.declarations ?? []).some((declaration) => {
    if (ts.isSourceFile(declaration)) return /^ \* @internal\n \* @module$/m.test(declaration.text);
    const commented = ts.isVariableDeclaration(declaration) ? declaration.parent.parent : declaration;
    // The compiler's own parser of doc comments is off, for speed.
    return commented.getSourceFile().text.slice(commented.getFullStart(), commented.getStart()).includes('@internal');
  });
}

/**
 * The internal exports of the current version, as `specifier name`: those that 0.3.0 had, and those that can change.
 * @param {import('./declarations.mjs').Declarations} released of 0.3.0
 * @param {import('./declarations.mjs').Declarations} current
 * @returns {{ frozen: string[], unstable: string[] }}
 */
export function internalExports(released, current) {
  const { checker, modules } = loadVersions([released, current]);
  const [before, after = []] = modules.map((entries) =>
    [...entries].flatMap(([specifier, module]) =>
      checker.getExportsOfModule(module).map((symbol) => {
        const target = symbol.flags & ts.SymbolFlags.Alias ? checker.getAliasedSymbol(symbol) : symbol;
        return { name: `${specifier} ${symbol.name}`, isInternal: isInternal(module) || isInternal(target) };
      }),
    ),
  );
  const old = new Set(before?.map(({ name }) => name));
  const internal = after.filter((one) => one.isInternal).map(({ name }) => name);
  return { frozen: internal.filter((name) => old.has(name)), unstable: internal.filter((name) => !old.has(name)) };
}
