/**
 * Does what an operator does. The programs of a release's manual run with a nearly full map and a backlog, and are upgraded by the
 * steps of today's guide alone, with a rollback halfway. A client of the release keeps calling, and no call may fail.
 */
import { mkdtempSync, readFileSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { loaderOf } from '../../compat/checkout.mjs';
import { until } from '../../processes/until.mjs';
import { root } from '../../scripts/lib/workspace.mjs';
import { printedLines, printedProgram } from '../install/manual.mjs';
import { Project } from '../install/project.mjs';
import { addresses, secrets } from '../service/shapes.mjs';
import { quotaBytes, Workload } from './operator-workload.mjs';

/** @typedef {import('../../processes/program.mjs').Program} Program */

const ids = ['a', 'b', 'c'];

/** The manual's programs, installed once with the release's packages and once with today's. Both use the same data. */
class Deployment {
  folder = mkdtempSync(join(tmpdir(), 'raft-operator-'));
  /** @type {Map<string, Program>} */
  programs = new Map();
  endpoints = '';
  #projects;
  #old;

  /** @param {string} old */
  constructor(old) {
    this.#old = old;
    /** @type {(name: string, checkout: string) => Project} */
    const install = (name, checkout) => {
      const project = new Project({ folder: this.folder, registry: '', tools: '' }, name);
      symlinkSync(join(checkout, 'tooling', 'node_modules'), join(project.folder, 'node_modules'));
      return project;
    };
    this.#projects = { old: install('old', old), new: install('new', root) };
  }

  async writePrograms() {
    const adapt = await addresses('data');
    this.endpoints = adapt('10.0.0.1:8080,10.0.0.2:8080,10.0.0.3:8080');
    for (const name of ['member.mjs', 'replica.mjs']) {
      const program = adapt(printedProgram(name, join(this.#old, 'docs/guides/deploying.md')));
      for (const project of Object.values(this.#projects)) project.write(name, program);
    }
    const certificates = printedLines('certificates', 'deploying.md', 'runbook').replace(/10\.0\.0\.\d/g, '127.0.0.1');
    const command = `node ${join(this.#old, 'packages/cli/dist/cli.js')}`;
    await this.#projects.old.run(certificates.replaceAll('npx raft', command), this.folder);
  }

  /** @param {string} name a member's id, or `replica` @param {'old' | 'new'} release */
  start(name, release) {
    const project = this.#projects[release];
    const command = name === 'replica' ? `${project.folder}/replica.mjs` : `${project.folder}/member.mjs ${name}`;
    const program = project.start(`${secrets} RAFT_MAP__QUOTA=${quotaBytes} exec node ${command}`, this.folder);
    this.programs.set(name, program);
    return program;
  }

  /** @param {string} name */
  async stop(name) {
    this.programs.get(name)?.signal('SIGTERM');
    await this.programs.get(name)?.succeeds();
  }

  /** Runs a step of the guide with today's command, on the machine of one member. @param {string} step @param {string} id */
  follow(step, id) {
    const raft = `raft() { node ${join(root, 'packages/cli/dist/cli.js')} --dir data/${id} --timeout 60s "$@"; }`;
    return this.#projects.new.run(`${raft}\n${printedLines(step, 'upgrading.md', 'runbook')}`, this.folder);
  }

  async close() {
    await Promise.all([...this.programs.values()].map((program) => program.kill()));
    rmSync(this.folder, { recursive: true, force: true });
  }
}

/** @param {string} old a built checkout @param {(line: string) => void} log */
export async function rehearseUpgrade(old, log) {
  const deployment = new Deployment(old);
  /** @type {Workload | undefined} */
  let workload;
  try {
    await deployment.writePrograms();
    for (const id of ids) deployment.start(id, 'old');
    const load = loaderOf(old);
    const { joinCluster } = await load('node/index');
    const tls = { ca: readFileSync(join(deployment.folder, 'certs/ca.crt')) };
    const options = { endpoints: deployment.endpoints, tls, token: /APP_TOKEN=(\S+)/.exec(secrets)?.[1] ?? '' };
    const client = await until('the members listen', () => joinCluster(options).catch(() => undefined));
    workload = new Workload(client, await load('coordination/index'));
    await workload.fill();
    await rollOut(deployment, workload, log);
    return await drain(deployment, workload);
  } finally {
    await workload?.close();
    await deployment.close();
  }
}

/** @param {Deployment} deployment @param {Workload} workload @param {(line: string) => void} log */
async function rollOut(deployment, workload, log) {
  /** @type {(id: string, release: 'old' | 'new') => Promise<void>} */
  const restart = async (id, release) => {
    await deployment.stop(id);
    deployment.start(id, release);
    await deployment.follow('wait', id);
    log(`  ${id} runs the ${release} release: the map is at ${await workload.check()} % of its quota`);
  };
  await deployment.follow('backup', 'a');
  workload.start();
  for (const id of ['a', 'b']) await restart(id, 'new');
  for (const id of ['b', 'a']) await restart(id, 'old');
  const before = await workload.version();
  for (const id of ids) await restart(id, 'new');
  const { version } = new (await loaderOf(root)('kv/index')).KvStateMachine();
  await until(
    `the application version goes from ${before} to ${version}`,
    async () => (await workload.version()) === version,
  );
  await workload.check();
}

/** The backlog's jobs each hand on to the queue of the manual's replica, which runs in one release and then in the other. @param {Deployment} deployment @param {Workload} workload */
async function drain(deployment, workload) {
  const orders = await workload.backlog();
  let sent = 0;
  for (const release of /** @type {const} */ (['old', 'new'])) {
    const replica = deployment.start('replica', release);
    await workload.handOn(orders / 2);
    await until('the replica has sent every mail', () => workload.areMailsSent());
    await deployment.stop('replica');
    sent += replica.stdout.match(/^sends /gm)?.length ?? 0;
  }
  const problems = await workload.stop();
  if (sent !== orders) problems.push(`${orders} orders led to ${sent} mails`);
  return { problems, orders, rounds: workload.rounds };
}
