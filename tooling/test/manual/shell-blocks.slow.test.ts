import { mkdtempSync, readFileSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { root } from '../../scripts/lib/workspace.mjs';
import { whyNoService } from '../../services/index.mjs';
import { locate } from '../../services/install.mjs';
import { Project } from '../../verify/install/project.mjs';
import { canIsolate, isolated } from './isolated.ts';
import { blockMark, scriptOf } from './page-script.ts';
import { pages } from './pages.ts';

const read = (path) => readFileSync(join(root, path), 'utf8');

const tutorial = ['one-process', 'a-test', 'three-machines', 'a-state-machine'].map((name) =>
  read(`docs/tutorial/${name}.md`),
);
const guides = pages.filter(({ path }) => path.startsWith('docs/guides/')).map(({ path }) => [path, read(path)]);
const runs = [['the tutorial', tutorial.join('\n')], ...guides]
  .map(([name, text]) => [name, scriptOf(text)])
  .filter(([, { expected }]) => expected.length > 0);

it.for(runs)('%s runs as printed', { timeout: 300_000 }, async ([, { script, expected }], { skip }) => {
  skip(!canIsolate, 'it needs Linux, root, ip and curl');
  const usesEtcd = script.includes('etcdctl ');
  skip(usesEtcd && (await whyNoService('etcdctl')) !== undefined, 'it needs etcd');
  const folder = mkdtempSync(join(tmpdir(), 'raft-manual-'));
  const modules = join(root, 'tooling', 'node_modules');
  symlinkSync(join(root, 'packages/cli/dist/cli.js'), join(folder, 'raft.mjs'));
  const project = new Project({ folder, registry: '', tools: folder }, 'reader');
  symlinkSync(modules, join(project.folder, 'node_modules'));
  if (usesEtcd) project.env.PATH += `:${dirname(locate('etcdctl').file)}`;
  project.write('../raft', `#!/bin/sh\nexec node "${folder}/raft.mjs" "$@"\n`);
  project.write('../page.sh', `${read('tooling/test/manual/fixtures.sh')}\n${script}\n`);
  const program = project.start(`chmod +x ../raft; exec timeout -s KILL 280 ${isolated} bash ../page.sh </dev/null`);
  onTestFinished(() => program.kill().then(() => rmSync(folder, { recursive: true, force: true })));
  const outputs = (await program.succeeds()).split(blockMark).slice(1);
  expect(outputs).toHaveLength(expected.length);
  for (const [i, texts] of expected.entries()) for (const text of texts) expect(outputs[i]).toContain(text);
});
