const done = new WeakSet<object>();

/**
 * Vitest turns each export into a getter, and a call across packages passes through several. This replaces the getters of
 * the sources' functions and classes, which never change, by their values.
 */
export function makeExportsPlain(): void {
  for (const { id, exports, evaluated } of globalThis.__vitest_worker__.evaluatedModules.idToModuleMap.values()) {
    if (!evaluated || !exports || done.has(exports) || !/\/packages\/[^/]+\/src\//.test(id)) continue;
    done.add(exports);
    for (const [name, value] of Object.entries(exports)) {
      if (typeof value === 'function') Object.defineProperty(exports, name, { value, writable: true });
    }
  }
}
