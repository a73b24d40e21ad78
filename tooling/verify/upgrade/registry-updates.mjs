/** Updates projects from a registry, as people and update bots do. */
import { deepStrictEqual, ok } from 'node:assert/strict';
import { cpSync } from 'node:fs';
import { freePorts } from '../../processes/ports.mjs';
import { checkContents } from '../install/contents.mjs';
import { Project } from '../install/project.mjs';

/** @typedef {import('../install/site.mjs').OpenSite} Site */
/** @typedef {{ manager: string, names: string[], project: Project }} Installed */

const program = `import { queue, withLock } from '@raft/coordination';
import { joinCluster } from '@raft/node';
import { createRequire } from 'node:module';
const peers = process.env.PEERS;
// Two members, because a lone one uses no transport.
const [a, b] = await Promise.all(['a', 'b'].map((id) => joinCluster({ id, peers, dir: 'data/' + id })));
await withLock(a.kv, 'a', () => queue(a.kv, 'q').push(1));
await (await queue(b.kv, 'q').take()).ack();
await Promise.all([a.stop(), b.stop()]);
console.log('engine', createRequire(import.meta.resolve('@raft/node'))('@raft/core/package.json').version);
`;

/** @param {string} manager @param {string[]} names */
function add(manager, names) {
  const latest = names.map((name) => `@raft/${name}@latest`).join(' ');
  return manager === 'npm' ? `npm install --prefer-online ${latest}` : `pnpm add --allow-build=protobufjs ${latest}`;
}

/** Resolves with the version of the engine that the members have. @param {Project} project @param {string} peers */
async function start(project, peers) {
  return /^engine (.*)/m.exec(await project.run(`PEERS=${peers} node main.mjs`))?.[1];
}

/**
 * Projects with what the registry has now, with each package manager.
 * @param {Site} site
 * @param {string} label
 * @param {string[][]} sets the packages that each names
 * @returns {Promise<Installed[]>}
 */
export async function installProjects(site, label, sets) {
  const projects = [];
  for (const manager of ['npm', 'pnpm']) {
    for (const names of sets) {
      const project = new Project(site, `${label}-${manager}-${names.length}`);
      project.write('main.mjs', program);
      await project.prepareFor(manager);
      await project.run(add(manager, names));
      projects.push({ manager, names, project });
    }
  }
  return projects;
}

/**
 * After the next minor release: a plain update keeps the engine, and an update of all packages runs. An update of `@raft/node`
 * alone runs too, unless npm rejects it.
 * @param {Site} site
 * @param {Installed[]} projects
 * @param {(line: string) => void} log
 */
export async function checkUpdates(site, projects, log) {
  for (const { manager, names, project } of projects) {
    const [a, b] = await freePorts(2);
    const peers = `a=127.0.0.1:${a},b=127.0.0.1:${b}`;
    const before = await start(project, peers);
    /** @param {string} command */
    const updated = async (command) => {
      const copy = new Project(site, `update-${crypto.randomUUID()}`);
      cpSync(project.folder, copy.folder, { recursive: true, verbatimSymlinks: true });
      await copy.run(command);
      return copy;
    };
    deepStrictEqual(
      await start(await updated(manager === 'npm' ? 'npm update --prefer-online' : 'pnpm update'), peers),
      before,
    );
    if (manager === 'npm' && !names.includes('core')) {
      const alone = await updated(`${add(manager, ['node'])} 2> refusal || grep 'code ERESOLVE' refusal`);
      const isRejected = (await start(alone, peers)) === before;
      log(`npm ${isRejected ? 'rejects' : 'accepts'} an update of node alone from the engine ${before}`);
    }
    const latest = await updated(add(manager, names));
    checkContents(latest);
    const after = await start(latest, peers);
    ok(after !== before, `the engine is still ${before}`);
    log(`${manager} updates a project with ${names.join(', ')} from the engine ${before} to ${after}`);
  }
}
