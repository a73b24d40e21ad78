// Runs the programs of docs/guides/deploying.md and frameworks.md, with their addresses moved to loopback.
import { join } from 'node:path';
import { freePorts } from '../../processes/ports.mjs';
import { until } from '../../processes/until.mjs';
import { root } from '../../scripts/lib/workspace.mjs';
import { printedLines, printedProgram } from '../install/manual.mjs';

/** @typedef {import('../install/project.mjs').Project} Project */
/** @typedef {import('../../processes/program.mjs').Program} Program */

const ids = ['a', 'b', 'c'];
const inDeploying = ['one-machine.mjs', 'three-machines.mjs', 'member.mjs', 'replica.mjs'];
export const secrets = `CLUSTER_SECRET=${'s'.repeat(32)} APP_TOKEN=${'t'.repeat(32)}`;

/** @param {Project} project @param {string} name @param {(text: string) => string} [adapt] */
export function writeExample(project, name, adapt = (text) => text) {
  const page = inDeploying.includes(name) ? 'deploying.md' : 'frameworks.md';
  project.writeProgram(name, adapt(printedProgram(name, page)));
}

/** @param {Project} project @param {string} command */
const start = (project, command) => project.start(`${secrets} exec node ${command}`);

/** @param {Program} program */
async function shutDown(program) {
  program.signal('SIGTERM');
  await program.succeeds();
}

/** Gives each machine's ports a place on loopback. @param {string} shape names the folder */
export async function addresses(shape) {
  const [peerPorts, adminPorts] = await freePorts(6).then((ports) => [ports.slice(0, 3), ports.slice(3)]);
  return (/** @type {string} */ text) =>
    text
      .replace(/10\.0\.0\.(\d):(7000|8080)/g, (_, n, port) => {
        return `127.0.0.1:${(port === '7000' ? peerPorts : adminPorts)?.[n - 1]}`;
      })
      .replace('adminPort: 8080', `adminPort: [${adminPorts}]['abc'.indexOf(id)]`)
      .replace("'0.0.0.0'", "'127.0.0.1'")
      .replace('`data/', `\`${shape}/`);
}

/** The count goes on across a restart. @param {Project} project */
export async function oneMachine(project) {
  const [port] = await freePorts(1);
  writeExample(project, 'one-machine.mjs', (text) => text.replace('3000', `${port}, '127.0.0.1'`));
  for (const expected of ['1\n', '2\n']) {
    const service = start(project, 'one-machine.mjs');
    const visit = () =>
      fetch(`http://127.0.0.1:${port}`).then(
        (response) => response.text(),
        () => '',
      );
    const count = await until('it serves', visit);
    if (count !== expected) throw new Error(`the count is ${count}`);
    await shutDown(service);
  }
}

/**
 * Restarts the holder of the election three times. Returns the milliseconds from each SIGTERM to the successor's start.
 * @param {Project} project
 */
export async function threeMachines(project) {
  writeExample(project, 'three-machines.mjs', await addresses('three'));
  const services = ids.map((id) => start(project, `three-machines.mjs ${id}`));
  const holders = () => services.filter(({ stdout }) => stdout.includes('consumes'));
  const handOverMs = [];
  for (const _ of ids) {
    await Promise.all(services.map((service) => service.prints(/has joined/)));
    const holder = await until('one consumes', () => holders()[0]);
    if (holders().length > 1) throw new Error('two instances consume');
    const stoppedAt = performance.now();
    const stopped = shutDown(holder);
    await until('another consumes', () => holders().length > 1, { everyMs: 5 });
    handOverMs.push(Math.round(performance.now() - stoppedAt));
    await stopped;
    const at = services.indexOf(holder);
    services[at] = start(project, `three-machines.mjs ${ids[at]}`);
  }
  await Promise.all(services.map((service) => service.prints(/has joined/)));
  await Promise.all(services.map(shutDown));
  return handOverMs;
}

/** A function pushes a job and exits by itself, and a replica takes the job. @param {Project} project */
export async function replicas(project) {
  const adapt = await addresses('members');
  for (const name of ['member.mjs', 'replica.mjs', 'function.mjs']) writeExample(project, name, adapt);
  const certificates = printedLines('certificates', 'deploying.md', 'runbook').replace(/10\.0\.0\.\d/g, '127.0.0.1');
  // The operator's machine has the command, and the project has not.
  await project.run(certificates.replaceAll('npx raft', `node ${join(root, 'packages/cli/dist/cli.js')}`));
  project.write('invoke.mjs', "await (await import('./function.mjs')).handler({ to: 'ann' });");
  const members = ids.map((id) => start(project, `member.mjs ${id}`));
  // The members may take longer to listen than a client waits.
  await until('the function has run', () =>
    start(project, 'invoke.mjs')
      .succeeds()
      .then(
        () => true,
        () => false,
      ),
  );
  const replica = start(project, 'replica.mjs');
  await replica.prints(/sends \{ to: 'ann' \}/);
  await shutDown(replica);
  await Promise.all(members.map((member) => member.kill()));
}
