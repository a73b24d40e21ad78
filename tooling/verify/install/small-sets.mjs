/** The installations that must stay small. */
import { match, ok } from 'node:assert/strict';
import { join } from 'node:path';
import { freePorts } from '../../processes/ports.mjs';
import { Program } from '../../processes/program.mjs';
import { root } from '../../scripts/lib/workspace.mjs';
import { checkContents, installedMegabytes, installedNames } from './contents.mjs';
import { Project } from './project.mjs';

/** @typedef {Omit<import('./routes.mjs').Route, 'manager'> & { manager: string }} AnyRoute */

const maxClientMegabytes = 3.5;

const clientProgram = `import { connect } from '@raft/client';
import { counter, withLock } from '@raft/coordination';
import { KvClient } from '@raft/kv';
const remote = await connect({ endpoints: process.argv[2] });
const kv = new KvClient(remote);
console.log('counted', await withLock(kv, 'a', () => counter(kv, 'n').add()));
await remote.close();
`;

/** @param {AnyRoute} route @param {string} name */
async function emptyProject({ site, manager }, name) {
  const project = new Project(site, `${name}-${manager}`);
  await project.prepareFor(manager);
  return project;
}

/** A client with locks and jobs, against a cluster of the checkout. @param {AnyRoute} route */
export async function clientSet(route) {
  const project = await emptyProject(route, 'client');
  await project.pack('client coordination');
  checkContents(project, ['@raft/core', '@raft/wire', 'protobufjs']);
  await runClient(project);
  // Plug'n'Play has no node_modules.
  if (route.manager === 'yarn') return undefined;
  const megabytes = installedMegabytes(project);
  ok(megabytes <= maxClientMegabytes, `a client installs ${megabytes} MB`);
  return `${installedNames(project).length} packages, ${megabytes.toFixed(1)} MB`;
}

/** @param {Project} project @param {string} [cli] the `raft` command that serves the client */
export async function runClient(project, cli = join(root, 'packages/cli/dist/cli.js')) {
  const [port] = await freePorts(1);
  const dev = new Program(process.execPath, [cli, 'dev', '--nodes=1', `--port=${port}`]);
  project.writeProgram('client.mjs', clientProgram);
  match(await project.run(`node client.mjs 127.0.0.1:${port}`).finally(() => dev.kill('SIGTERM')), /^counted 1$/m);
}

/** @param {AnyRoute} route */
export async function adminSet(route) {
  const project = await emptyProject(route, 'admin');
  await project.pack('admin-http');
  checkContents(project, ['protobufjs', 'node-forge']);
  await project.run(`node --input-type=module -e "import '@raft/admin-http'"`);
  return `${installedNames(project).length} packages, ${installedMegabytes(project).toFixed(1)} MB`;
}
