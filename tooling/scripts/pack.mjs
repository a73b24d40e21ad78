/** `npm run pack`: installs packages into a project, or writes a tarball of each package. */
import { existsSync, readdirSync } from 'node:fs';
import { delimiter, join, resolve, sep } from 'node:path';
import { runStep } from '../processes/command.mjs';
import { inspectProject, installArguments, rejectSecondTarball, withPeers } from './lib/project-install.mjs';
import { tarballName, writeTarballs } from './lib/tarballs.mjs';
import { root } from './lib/workspace.mjs';

const usage = `usage: npm run pack -- PROJECT PACKAGE...   installs packages, such as "node coordination", into a project
       npm run pack -- DIR                  writes a tarball of each package`;

const [directory, ...names] = process.argv.slice(2);
try {
  if (!directory || [directory, ...names].some((word) => word.startsWith('-'))) throw new Error(usage);
  // npm runs scripts in the root of the workspace; a relative path is meant from where it was typed.
  const path = resolve(process.env.INIT_CWD ?? '.', directory);
  await (names.length > 0 ? install(path) : writeAll(path));
} catch (error) {
  process.stderr.write(`${error instanceof Error ? error.message : String(error)}\n`);
  process.exitCode = 1;
}

/** The packages that the project already has are updated too, since the new ones may need that. @param {string} project */
async function install(project) {
  if (project === resolve(root)) throw new Error(`Name your own project, not this checkout.\n${usage}`);
  const { manager, installed } = inspectProject(project);
  const sources = withPeers([...names, ...installed]);
  if (manager === 'npm') rejectSecondTarball(project, sources);
  const args = [...installArguments(manager, sources), ...sources.map((source) => `./vendor/${tarballName(source)}`)];
  if (manager === 'pnpm' && existsSync(join(project, 'pnpm-workspace.yaml'))) args.push('--workspace-root');
  await writeTarballs(join(project, 'vendor'), sources);
  process.stdout.write(`In ${project}:\n${manager} ${args.join(' ')}\n`);
  const ownTools = join(root, 'node_modules', '.bin');
  const env = {
    // `npm run` exports the settings and the pnpm of this checkout. Those of the project come first.
    npm_config_local_prefix: undefined,
    npm_config_loglevel: undefined,
    PATH: [...(process.env.PATH ?? '').split(delimiter).filter((folder) => folder !== ownTools), ownTools].join(
      delimiter,
    ),
  };
  const code = await runStep({ file: manager, args, env, cwd: project }).catch((error) => {
    process.stderr.write(`${manager}: ${error.message}\n`);
  });
  if (code !== 0)
    throw new Error('The tarballs are written, but not installed. Fix the cause, and run that line in the project.');
}

/** @param {string} destination */
async function writeAll(destination) {
  const files = await writeTarballs(destination);
  process.stdout.write(`${files.join('\n')}\n${files.length} tarballs written to ${destination}\n`);
  const paths = withPeers(['node', 'coordination']).map((source) => join(destination, tarballName(source)));
  const line = paths.map((path) => `"${path.replaceAll(sep, '/')}"`).join(' ');
  process.stdout.write(`For joinCluster, run this in your project:\nnpm install ${line}\n`);
  const others = readdirSync(destination).filter((name) => /^raft-.*\.tgz$/.test(name) && !files.includes(name));
  if (others.length > 0) {
    process.stderr.write(`Patterns with * also match these tarballs. Move them away first: ${others.join(' ')}\n`);
  }
}
