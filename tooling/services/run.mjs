/**
 * Real servers for tests and experiments, without changing the system.
 *
 *   npm run services -- install [NAME…]   unpacks them below .cache/services
 *   npm run services -- start [NAME…]     starts each on a free port in the background, and prints its address
 *   npm run services -- stop [NAME…]      stops each and removes its data
 *   npm run services -- status [NAME…]
 *
 * Without a name: all of them.
 */
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { root } from '../scripts/lib/workspace.mjs';
import { programNames, serviceNames } from './catalog.mjs';
import { install, isInstalled } from './install.mjs';
import { Service } from './instance.mjs';
import { launch } from './launch.mjs';

/** @typedef {import('./catalog.mjs').ProgramName} ProgramName */
/** @typedef {import('./catalog.mjs').ServiceName} ServiceName */

const started = join(root, '.cache', 'services', 'started');

/** @param {string} line */
const say = (line) => process.stdout.write(`${line}\n`);

/** @param {string} name */
const recordOf = (name) => join(started, `${name}.json`);

/**
 * The one that `start` has left running.
 * @param {string} name
 */
function running(name) {
  if (!existsSync(recordOf(name))) return undefined;
  const { process: main, ...place } = JSON.parse(readFileSync(recordOf(name), 'utf8'));
  const service = new Service(/** @type {ServiceName} */ (name), place, { outlives: true });
  service.process = main;
  return service.isRunning ? service : undefined;
}

/** @param {ProgramName} name */
async function installOne(name) {
  await install(name, { onWait: (holder) => say(`waiting for ${holder} to finish its installation`) });
  say(`${name}: installed`);
}

/** @param {ServiceName} name */
async function startOne(name) {
  let service = running(name);
  if (service === undefined) {
    await install(name);
    service = await launch(name, { outlives: true });
    mkdirSync(started, { recursive: true });
    const { folder, ports, process: main } = service;
    writeFileSync(recordOf(name), JSON.stringify({ folder, ports, process: main }));
  }
  say(`${name}: ${service.url}`);
}

/** @param {ServiceName} name */
async function stopOne(name) {
  const service = running(name);
  await service?.stop();
  rmSync(recordOf(name), { force: true });
  say(service === undefined ? `${name}: was not running` : `${name}: stopped`);
}

/** @param {ProgramName} name */
function showOne(name) {
  const service = running(name);
  const where = service === undefined ? '' : `, running: ${service.url}`;
  say(`${name}: ${isInstalled(name) ? 'installed' : 'not installed'}${where}`);
}

/** @type {Record<string, { names: readonly string[], run: (name: any) => void | Promise<void> }>} */
const commands = {
  install: { names: programNames, run: installOne },
  // The API server needs an etcd: see `startKubernetes`.
  start: { names: serviceNames.filter((name) => name !== 'kube-apiserver'), run: startOne },
  stop: { names: serviceNames, run: stopOne },
  status: { names: programNames, run: showOne },
};

const [what = '', ...names] = process.argv.slice(2);
const command = commands[what];
const unknown = names.find((name) => !command?.names.includes(name));
if (command === undefined || unknown !== undefined) {
  const problem = unknown === undefined || command === undefined ? '' : `there is no ${unknown} to ${what}\n`;
  process.stderr.write(`${problem}usage: npm run services -- install|start|stop|status [${programNames.join('|')}]\n`);
  process.exitCode = 1;
} else {
  for (const name of names.length === 0 ? command.names : names) {
    try {
      await command.run(name);
    } catch (error) {
      process.stderr.write(`${name}: ${error instanceof Error ? error.message : error}\n`);
      process.exitCode = 1;
    }
  }
}
