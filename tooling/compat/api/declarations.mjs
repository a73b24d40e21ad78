import { readdirSync, readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import ts from 'typescript';
import { root } from '../../scripts/lib/workspace.mjs';

/** Manifests and type declarations by their path below `packages/`. @typedef {Map<string, string>} Declarations */

/**
 * @param {string} checkout
 * @returns {Declarations}
 */
export function readDeclarations(checkout) {
  const packages = join(checkout, 'packages');
  const paths = readdirSync(packages).flatMap((folder) => [
    `${folder}/package.json`,
    ...readdirSync(join(packages, folder, 'dist'), { recursive: true, encoding: 'utf8' })
      .filter((path) => path.endsWith('.d.ts'))
      .map((path) => `${folder}/dist/${path.replaceAll('\\', '/')}`),
  ]);
  return new Map(paths.map((path) => [path, readFileSync(join(packages, path), 'utf8')]));
}

/** Files of the language and of dependencies, parsed once. @type {Map<string, ts.SourceFile | undefined>} */
const dependencies = new Map();

const packagesFolder = `${root.replaceAll('\\', '/')}/packages`;

/**
 * Where a version's file appears to the compiler: inside today's package, so that its dependencies resolve.
 * @param {number} version
 * @param {string} path
 */
const virtualPath = (version, path) => `${packagesFolder}/${path.replace('/', `/.version-${version}/`)}`;

/** The number of the version that a file belongs to; undefined for a dependency. @param {string} file */
export function versionOf(file) {
  const found = /\/\.version-(\d+)\//.exec(file);
  return found === null ? undefined : Number(found[1]);
}

/**
 * The declaration file of each entry point, by its import specifier.
 * @param {Declarations} declarations
 * @param {number} version
 */
function entryFiles(declarations, version) {
  /** @type {Map<string, string>} */
  const files = new Map();
  for (const [path, text] of declarations) {
    if (!path.endsWith('/package.json')) continue;
    /** @type {{ name: string, exports: Record<string, string | { types: string }> }} */
    const { name, exports } = JSON.parse(text);
    for (const [subpath, target] of Object.entries(exports)) {
      if (typeof target === 'string') continue;
      files.set(name + subpath.slice(1), virtualPath(version, posix.join(posix.dirname(path), target.types)));
    }
  }
  return files;
}

/**
 * Loads several versions of the packages into one program of the type checker. Each sees only its own `@raft/*`.
 * @param {Declarations[]} versions
 * @returns {{ checker: ts.TypeChecker, modules: Map<string, ts.Symbol>[] }} `modules`: each version's entry points
 */
export function loadVersions(versions) {
  const texts = new Map(
    versions.flatMap((files, version) => [...files].map(([path, text]) => [virtualPath(version, path), text])),
  );
  const entries = versions.map(entryFiles);
  /** @type {ts.CompilerOptions} */
  const options = {
    strict: true,
    module: ts.ModuleKind.ESNext,
    moduleResolution: ts.ModuleResolutionKind.Bundler,
    lib: ['lib.es2023.d.ts', 'lib.esnext.disposable.d.ts'],
    types: ['node'],
    typeRoots: [join(root, 'node_modules', '@types')],
  };
  const host = ts.createCompilerHost(options);
  host.jsDocParsingMode = ts.JSDocParsingMode.ParseNone;
  host.readFile = (file) => texts.get(file) ?? ts.sys.readFile(file);
  const parse = host.getSourceFile;
  host.getSourceFile = (file, ...rest) => {
    if (texts.has(file)) return parse(file, ...rest);
    if (!dependencies.has(file)) dependencies.set(file, parse(file, ...rest));
    return dependencies.get(file);
  };
  const cache = ts.createModuleResolutionCache(root, (name) => name, options);
  host.resolveModuleNameLiterals = (literals, from) =>
    literals.map(({ text }) => {
      const version = versionOf(from);
      const isRelative = text.startsWith('.');
      if (version === undefined || !(isRelative || text.startsWith('@raft/'))) {
        return ts.resolveModuleName(text, from, options, ts.sys, cache);
      }
      const file = isRelative
        ? posix.join(posix.dirname(from), text.replace(/\.js$/, '.d.ts'))
        : entries[version]?.get(text);
      // An import that does not resolve is `any`, which would be compatible with everything.
      if (file === undefined || !texts.has(file)) throw new Error(`${from} imports ${text}, which has no declarations`);
      return { resolvedModule: { resolvedFileName: file, extension: ts.Extension.Dts } };
    });
  const roots = entries.flatMap((files) => [...files.values()]);
  const program = ts.createProgram(roots, options, host);
  const checker = program.getTypeChecker();
  /** @param {string} file */
  const moduleOf = (file) => {
    const source = program.getSourceFile(file);
    const module = source && checker.getSymbolAtLocation(source);
    if (module === undefined) throw new Error(`${file} is missing. Run "npm run build".`);
    return module;
  };
  const modules = entries.map((files) => new Map([...files].map(([name, file]) => [name, moduleOf(file)])));
  return { checker, modules };
}
