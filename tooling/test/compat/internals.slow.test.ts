import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { readDeclarations } from '../../compat/api/declarations.mjs';
import { internalExports } from '../../compat/api/internals.mjs';
import { unpackPinned } from '../../compat/releases.mjs';
import { filesIn } from '../../scripts/lib/files.mjs';
import { packages } from '../../scripts/lib/packages.mjs';
import { root } from '../../scripts/lib/workspace.mjs';

const scratch = mkdtempSync(join(tmpdir(), 'raft-internals-'));
await unpackPinned('0.3.0', 'declarations.tar.gz', scratch);
const { frozen, unstable } = internalExports(readDeclarations(scratch), readDeclarations(root));
rmSync(scratch, { recursive: true });

/** Each name that a file imports or exports from another, with that file's specifier. */
function namesIn(file) {
  const statements = readFileSync(file, 'utf8').matchAll(/^(?:im|ex)port (?:type )?\{([^}]*)\} from '([^']+)'/gm);
  return [...statements].flatMap(([, list, from]) =>
    [...list.matchAll(/(?:type )?(\w+)(?: as (\w+))?/g)].map(([, name, alias = name]) => ({ from, name, alias })),
  );
}

/** The packages whose unstable exports a package uses. */
function providersOf({ path }) {
  const used = filesIn(join(path, 'src'), /\.ts$/)
    .flatMap((file) => namesIn(join(path, 'src', file)))
    .filter(({ from, name }) => unstable.includes(`${from} ${name}`));
  return [...new Set(used.map(({ from }) => from.split('/').slice(0, 2).join('/')))];
}

/** It also bounds a dependency that has such ranges itself: a later version of that could need another core. */
function boundedBy(source) {
  const dependencies = Object.keys(source.manifest.dependencies ?? {}).filter((name) => packages.has(name));
  return [...new Set([...providersOf(source), ...dependencies.filter((name) => boundedBy(packages.get(name)).length)])];
}

test.each([...packages])('%s has the range workspace:~ exactly where it relies on unstable exports', (_, source) => {
  const ranges = Object.entries({ ...source.manifest.dependencies, ...source.manifest.peerDependencies });
  const bounded = ranges.filter(([, range]) => range === 'workspace:~').map(([name]) => name);
  // A package that brings its own core bounds its other parts too: later ones could need another core.
  const parts = Object.keys(source.manifest.dependencies ?? {}).filter((name) => packages.has(name));
  const needed = boundedBy(source);
  expect(new Set(bounded)).toEqual(
    new Set(needed.length > 0 && parts.includes('@raft/core') ? [...needed, ...parts] : needed),
  );
});

test('no store, transport or discovery relies on unstable exports', () => {
  const backends = [...packages.values()].filter(({ folder }) => /^(storage|transport|discovery)-/.test(folder));
  expect(unstable).toContain('@raft/core/internal detached');
  expect(backends.flatMap(boundedBy)).toEqual([]);
});

test.each([...packages])('frozen.ts of %s lists the internal exports of 0.3.0, and no others', (name, { path }) => {
  const file = join(path, 'src/frozen.ts');
  const listed = existsSync(file) ? namesIn(file).map(({ alias }) => alias) : [];
  const expected = frozen
    .map((one) => one.split(' '))
    .filter(([specifier]) => specifier === name || specifier === `${name}/internal`)
    .map(([, exported]) => exported);
  expect(new Set(listed)).toEqual(new Set(expected));
});
