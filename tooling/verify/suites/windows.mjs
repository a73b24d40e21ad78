/**
 * Runs installed packages on Node's Windows build under Wine. It needs Wine 10 or newer, and `micromamba`.
 *
 *   npm run verify -- windows           every check
 *   npm run verify -- windows NAME…     some of them
 */
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { outputOf } from '../../processes/command.mjs';
import { root } from '../../scripts/lib/workspace.mjs';
import { printedProgram } from '../install/manual.mjs';
import { openWine } from '../windows/wine.mjs';

/** Programs in ../windows, which run under Wine and start their own processes there. */
const checks = ['quick-start', 'shared-directory', 'named-pipe', 'backup', 'example'];

/** @param {{ args: string[], log: (line: string) => void }} context */
export async function run({ args, log }) {
  if (args.some((name) => !checks.includes(name))) return { passed: false, checks };
  const folder = mkdtempSync(join(tmpdir(), 'raft-windows-'));
  process.once('exit', () => rmSync(folder, { recursive: true, force: true, maxRetries: 3 }));
  // The path of a Windows user often has a space.
  const project = join(folder, 'my project');
  const [node] = await Promise.all([openWine(join(folder, 'wine')), install(project)]);
  const runtime = (await node(project, '-p', '[process.platform,process.version].join()')).trim();
  const failed = [];
  for (const name of args.length > 0 ? args : checks) {
    try {
      await node(project, `tooling/verify/windows/${name}.mjs`);
      log(`ok     ${name}`);
    } catch (error) {
      failed.push(name);
      log(`FAILED ${name}\n${error}`);
    }
  }
  return { passed: failed.length === 0 && runtime.startsWith('win32'), failed, runtime };
}

/** @param {string} project */
async function install(project) {
  mkdirSync(project);
  const example = JSON.parse(readFileSync(join(root, 'examples/service/package.json'), 'utf8'));
  const libraries = Object.entries(example.dependencies).filter(([name]) => !name.startsWith('@raft/'));
  writeFileSync(join(project, 'package.json'), JSON.stringify({ dependencies: Object.fromEntries(libraries) }));
  writeFileSync(join(project, '.npmrc'), 'os=win32\ncpu=x64\nignore-scripts=true\naudit=false\nfund=false\n');
  const names = ['node', 'coordination', 'cli', 'adapters', 'middleware', 'state-machine'];
  await outputOf(process.execPath, ['tooling/scripts/pack.mjs', project, ...names]);
  for (const path of ['tooling/processes', 'tooling/examples', 'tooling/verify/windows', 'examples/service']) {
    cpSync(join(root, path), join(project, path), {
      recursive: true,
      filter: (file) => !file.endsWith('node_modules'),
    });
  }
  writeFileSync(join(project, 'cron.mjs'), printedProgram('cron.mjs'));
}
