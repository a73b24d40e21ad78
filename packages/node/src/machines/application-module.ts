/**
 * Finds out whether the module of a state machine contains the application, as a bundle can. The member's thread must not
 * import such a module, because that would start the application again.
 */
import { readFile } from 'node:fs/promises';
import { clearTimeout, setTimeout } from 'node:timers';
import { fileURLToPath } from 'node:url';

/** The specifier in an `import`, `export … from` or `require`. A minifier may have put it in backticks. */
const imports = /(?:\bfrom|\bimport\s*\(?|\b\w*require\w*\s*\()\s*["'`]([^"'`\n]+)["'`]/g;
const typeImportsAndComments = /^[ \t]*(?:(?:im|ex)port\s+type\s[^;'"=]*['"][^'"]*['"]|\/\/.*|\/\*[\s\S]*?\*\/)/gm;

/** How long a module that may be waiting for `joinCluster` gets to finish loading. */
const loadWithinMs = 5_000;

/**
 * Whether a module's text uses `joinCluster`. Bundles keep this package external, so both names survive minification.
 * Any scope matches, because the packages may be installed under another one.
 */
const joins = (text: string): boolean => /["'`]@[\w.-]+\/node["'`]/.test(text) && /\bjoinCluster\b/.test(text);

/**
 * The file that uses `joinCluster`, if the module is that file or imports it by relative paths, as the chunks of a bundle
 * do. Only the text is read, because any other check would run the module.
 */
export async function applicationFileOf(url: string): Promise<string | undefined> {
  const files = new Set(url.startsWith('file:') ? [url] : []);
  for (const file of files) {
    const text = (await readFile(new URL(file), 'utf8').catch(() => '')).replace(typeImportsAndComments, '');
    if (joins(text)) return fileURLToPath(file);
    for (const [, specifier = ''] of text.matchAll(imports)) {
      if (/^\.\.?\//.test(specifier)) files.add(new URL(specifier, file).href);
    }
  }
  return undefined;
}

/**
 * Waits for a module to load, or returns undefined after `loadWithinMs`. A module never finishes loading if its
 * top-level code awaits the `joinCluster` call that is importing it.
 */
export async function unlessStuck<T>(loading: Promise<T>): Promise<T | undefined> {
  let timer: NodeJS.Timeout | undefined;
  const stuck = new Promise<undefined>((resolve) => {
    timer = setTimeout(() => resolve(undefined), loadWithinMs);
  });
  return Promise.race([loading, stuck]).finally(() => clearTimeout(timer));
}

export const ownModuleAdvice =
  'Keep the state machine in a module of its own, and make that an entry point of your bundler: see docs/guides/frameworks.md#bundling-a-state-machine';
