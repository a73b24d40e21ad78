import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join, relative, sep } from 'node:path';
import { isEmbeddedLibrary } from './embedded.mjs';

const specifiers = /(?<=\b(?:from |import |import\()['"])[^'"]+/g;

/** @param {string} text */
export const withoutSourceMap = (text) => text.replace(/^\/\/# sourceMappingURL=.*\n?/m, '');

/** @param {string} script */
const declarationOf = (script) => script.replace(/\.(c?)js$/, '.d.$1ts');

/**
 * Copies the declarations that a package's entry points reach, and no others. Those of an embedded library go to
 * `dist/embedded/`, because users do not have that library.
 * @param {string} path of the built package
 * @param {string[]} entries its exported scripts, relative to `path`
 * @param {string} destination
 */
export function copyDeclarations(path, entries, destination) {
  const { resolve } = createRequire(join(path, 'package.json'));
  /** Where the copy of each script is. It grows during the loop. */
  const scripts = new Map(entries.map((entry) => [join(path, entry), join(destination, entry)]));
  for (const [script, copy] of scripts) {
    // The pattern also finds the imports of examples in comments.
    if (!existsSync(declarationOf(script))) continue;
    const text = readFileSync(declarationOf(script), 'utf8').replace(specifiers, (name) => {
      if (name.startsWith('.')) scripts.set(join(dirname(script), name), join(dirname(copy), name));
      if (!isEmbeddedLibrary(name)) return name;
      const library = resolve(name);
      const target = join(destination, 'dist', 'embedded', library.replace(/^.*node_modules/, ''));
      scripts.set(library, target);
      return `./${relative(dirname(copy), target).replaceAll(sep, '/')}`;
    });
    mkdirSync(dirname(copy), { recursive: true });
    writeFileSync(declarationOf(copy), withoutSourceMap(text));
  }
}
