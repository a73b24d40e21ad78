import { execFileSync } from 'node:child_process';
import { symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { packages } from '../../scripts/lib/packages.mjs';
import { root } from '../../scripts/lib/workspace.mjs';
import { newFolder } from '../../vitest/folders.ts';

const node = (cwd, ...args) => execFileSync(process.execPath, args, { cwd, encoding: 'utf8', timeout: 100_000 });

// One top-level await in a package or its dependencies would break this.
it('require() of every entry point gives the same exports as import', () => {
  const entries = [...packages.values()].flatMap(({ path, manifest }) =>
    Object.keys(manifest.publishConfig.exports)
      .filter((entry) => manifest.publishConfig.exports[entry].default !== undefined)
      .map((entry) => [manifest.name + entry.slice(1), join(path, 'package.json')]),
  );
  const program = `(async () => {
    for (const [name, from] of ${JSON.stringify(entries)}) {
      const load = require('node:module').createRequire(from);
      const [required, imported] = [load(name), await import(load.resolve(name))];
      if (Object.keys(imported).every((key) => imported[key] === required[key])) console.log(name);
    }
  })()`;
  expect(node(root, '--input-type=commonjs', '-e', program).trim().split('\n')).toEqual(entries.map(([name]) => name));
});

it('TypeScript that is compiled to CommonJS runs a member', () => {
  const folder = newFolder();
  symlinkSync(join(root, 'tooling/node_modules'), join(folder, 'node_modules'));
  writeFileSync(
    join(folder, 'app.cts'),
    `import { joinCluster } from '@raft/node';
    joinCluster({ dir: 'data' }).then(async ({ kv, stop }) => {
      await kv.set('greeting', 'hello');
      console.log('read', (await kv.get('greeting'))?.value);
      await stop();
    });`,
  );
  node(folder, join(root, 'node_modules/typescript/bin/tsc'), '--module', 'nodenext', '--skipLibCheck', 'app.cts');
  expect(node(folder, 'app.cjs')).toContain('read hello');
}, 200_000);
