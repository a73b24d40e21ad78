import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, existsSync, mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { createServer } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { manifest, root } from '../../scripts/lib/workspace.mjs';
import { printedLines } from './manual.mjs';
import { Project } from './project.mjs';

/** @typedef {Awaited<ReturnType<typeof openSite>>} OpenSite */

export const yarn = '@yarnpkg/cli-dist@4';

/** Shell lines that commit all changes. */
export const commit =
  'git add -A && git -c user.name=verify -c user.email=verify@localhost -c commit.gpgsign=false commit --allow-empty -qm snapshot';

/**
 * A temporary folder with the tarballs, a git repository of the working tree, and the tools that users would have. A
 * server on loopback stands in for the registry of the `@raft` scope, and records what it is asked for.
 * @param {string[]} tools npm packages to install besides pnpm.
 */
export async function openSite(tools) {
  const folder = mkdtempSync(join(tmpdir(), 'raft-install-'));
  /** @type {string[]} */
  const requests = [];
  const server = createServer((request, response) => {
    requests.push(request.url ?? '');
    response.writeHead(404).end('{}');
  });
  await once(server.listen(0, '127.0.0.1').unref(), 'listening');
  const { port } = /** @type {import('node:net').AddressInfo} */ (server.address());
  // Ctrl-C goes through `exit` too, where the projects end their processes.
  for (const signal of ['SIGINT', 'SIGTERM']) process.once(signal, () => process.exit(1));
  process.once('exit', () => rmSync(folder, { recursive: true, force: true, maxRetries: 3 }));
  const site = {
    folder,
    requests,
    registry: `http://127.0.0.1:${port}/`,
    tools: join(folder, 'tools', 'node_modules', '.bin'),
    vendor: join(folder, 'vendor'),
    repository: join(folder, 'repo'),
  };
  const shell = new Project(site, 'tools');
  await Promise.all([
    shell.run(`npm install ${[manifest.packageManager, ...tools].join(' ')}`),
    shell.run(printedLines('pack').replace('/path/to/project', folder), root),
  ]);
  copyWorkingTree(site.repository);
  await shell.run(`git init -q && ${commit}`, site.repository);
  return site;
}

/**
 * With the changes that are not committed yet.
 * @param {string} destination
 */
export function copyWorkingTree(destination) {
  mkdirSync(destination);
  const files = execFileSync('git', ['ls-files', '-zco', '--exclude-standard'], { cwd: root, encoding: 'utf8' });
  for (const file of files.split('\0').filter((name) => name !== '' && existsSync(join(root, name)))) {
    cpSync(join(root, file), join(destination, file));
  }
}
