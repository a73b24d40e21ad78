import { readdirSync, readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import ts from 'typescript';
import { expect, it } from 'vitest';
import { root } from '../../../../tooling/scripts/lib/workspace.mjs';

/** The layers of core, lowest first. A folder imports only from earlier rows; folders of one row do not import each other. */
const layers = [
  ['contracts'],
  ['api', 'log', 'util'],
  ['consensus/state'],
  ['consensus/rules'],
  ['consensus/handlers'],
  ['consensus'],
  ['disk'],
  ['sessions'],
  ['offline'],
  ['node/loop'],
  ['node/config'],
  ['node/limits', 'node/telemetry'],
  ['node/writes', 'node/reads'],
  ['node/apply'],
  ['node/snapshots'],
  ['node/repair', 'node/identity'],
  ['node/membership'],
  ['node/leadership'],
  ['node/bootstrap', 'node/monitoring'],
  ['node/health'],
  ['node/runtime'],
  ['node'],
  ['node/helpers'],
  ['storage', 'discovery'],
  ['memory'],
  ['.'],
];

/** The relative imports of each source file of a package, types included. */
function importsOf(name) {
  const source = join(root, 'packages', name, 'src');
  const files = readdirSync(source, { recursive: true })
    .map((file) => file.replaceAll('\\', '/'))
    .filter((file) => file.endsWith('.ts'));
  const importedBy = (file) =>
    ts
      .preProcessFile(readFileSync(join(source, file), 'utf8'))
      .importedFiles.filter(({ fileName }) => fileName.startsWith('.'))
      .map(({ fileName }) => posix.join(posix.dirname(file), fileName).replace(/\.js$/, '.ts'))
      .filter((target) => files.includes(target));
  return new Map(files.map((file) => [file, importedBy(file)]));
}

it('the folders of core import only from lower layers', () => {
  const folderOf = (file) => posix.dirname(file).replace('node/health/checks', 'node/health');
  const layerOf = (file) => layers.findIndex((row) => row.includes(folderOf(file)));
  const imports = importsOf('core');
  expect([...imports.keys()].filter((file) => layerOf(file) < 0)).toEqual([]);
  const upwards = [...imports].flatMap(([file, targets]) =>
    targets
      .filter((target) => folderOf(target) !== folderOf(file) && layerOf(target) >= layerOf(file))
      .map((target) => `${file} → ${target}`),
  );
  expect(upwards).toEqual([]);
});
