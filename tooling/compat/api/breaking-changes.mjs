import ts from 'typescript';
import { loadVersions } from './declarations.mjs';
import { isInternal } from './internals.mjs';
import { TypeComparison } from './type-comparison.mjs';

/**
 * What a program written against `released` would miss in `current`: one line for each export, member or signature that is
 * gone or has changed incompatibly. Additions are not reported.
 * @param {import('./declarations.mjs').Declarations} released
 * @param {import('./declarations.mjs').Declarations} current
 * @param {{ withInternals?: boolean }} [options] Whether the release promised the types and members that are marked `@internal`.
 * An exported name must stay in any case, because a module that imports a missing one does not load.
 * @returns {string[]}
 */
export function breakingChanges(released, current, { withInternals = false } = {}) {
  const { checker, modules } = loadVersions([released, current]);
  const isPromised = (/** @type {ts.Symbol} */ symbol) => withInternals || !isInternal(symbol);
  const [before = new Map(), after = new Map()] = modules;
  /** @param {ts.Symbol} symbol */
  const resolved = (symbol) => (symbol.flags & ts.SymbolFlags.Alias ? checker.getAliasedSymbol(symbol) : symbol);
  /** @param {ts.Symbol} symbol */
  const isValue = (symbol) =>
    (resolved(symbol).flags & ts.SymbolFlags.Value) !== 0 &&
    !symbol.declarations?.some(ts.isTypeOnlyImportOrExportDeclaration);

  const problems = [...before.keys()].filter((entry) => !after.has(entry)).map((entry) => `${entry}: was removed`);
  const pairs = [...before].flatMap(([entry, module]) => {
    if (!after.has(entry)) return [];
    const exports = new Map(checker.getExportsOfModule(after.get(entry)).map((symbol) => [symbol.name, symbol]));
    return checker.getExportsOfModule(module).flatMap((old) => {
      const path = `${entry} ${old.name}`;
      const now = exports.get(old.name);
      if (now === undefined) problems.push(`${path}: was removed`);
      else if (isValue(old) && !isValue(now)) problems.push(`${path}: is no longer a value`);
      else if (isPromised(module) && isPromised(resolved(old)))
        return [{ path, old: resolved(old), now: resolved(now), isValue: isValue(old) }];
      return [];
    });
  });

  const comparison = new TypeComparison(checker, new Set(pairs.map(({ old }) => old)), isPromised);
  // Values first: their signatures tell which types a program passes in, and which it gets back.
  for (const { path, old, now } of pairs.filter((pair) => pair.isValue)) {
    problems.push(...comparison.compare(checker.getTypeOfSymbol(old), checker.getTypeOfSymbol(now), 'out', path));
  }
  for (const { path, old, now } of pairs.filter((pair) => pair.old.flags & ts.SymbolFlags.Type)) {
    if (now.flags & ts.SymbolFlags.Type) problems.push(...comparison.compareDeclared(old, now, path));
    else problems.push(`${path}: is no longer a type`);
  }
  return [...new Set(problems)];
}
