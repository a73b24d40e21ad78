// Module hooks that resolve every file of @raft/core to a mutant's patched copy.
const original = new URL('../../packages/core/dist/', import.meta.url).href;
let patched = original;

/** @param {string} indexUrl */
export function initialize(indexUrl) {
  patched = new URL('./', indexUrl).href;
}

/** @type {import('node:module').ResolveHook} */
export async function resolve(specifier, context, nextResolve) {
  const resolved = await nextResolve(specifier, context);
  return { ...resolved, url: resolved.url.replace(original, patched) };
}
