import { match } from 'node:assert/strict';
import { existsSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { freeBaseFor } from '@raft/cli/launcher';
import { freePorts } from '../../processes/ports.mjs';
import { until } from '../../processes/until.mjs';
import { layout } from './getting-started.mjs';
import { printedProgram } from './manual.mjs';

/** @typedef {import('./project.mjs').Project} Project */
/** @typedef {ReturnType<Project['start']>} Instance */

const ids = ['a', 'b', 'c'];
const maxLines = 10;

/** Runs the README's program with the engine, TCP and SQLite, and then the others. @param {Project} project */
export async function runAllOfReadme(project) {
  rmSync(join(project.folder, 'nodes'), { recursive: true, force: true });
  project.writeProgram('total.mjs', printedProgram('total.mjs').replace('7001 + i', `[${await freePorts(3)}][i]`));
  match(await project.run('node total.mjs && node total.mjs'), /^42$.*^84$/ms);
  await runQuickStart(project);
}

/**
 * Runs the README's two programs with `joinCluster`. The cron job must outlast a rolling
 * restart, and then a kill.
 * @param {Project} project
 */
export async function runQuickStart(project) {
  rmSync(join(project.folder, 'data'), { recursive: true, force: true });
  project.writeProgram('count.mjs', printedProgram('count.mjs'));
  match(await project.run('node count.mjs && node count.mjs'), /^1$.*^2$/ms);
  await withInstances(project, 'cron.mjs', async (instances) => {
    const ticks = () => instances.flatMap(({ output }) => output.match(/(?<=runs )\S+/g) ?? []);
    /** @param {string} when */
    const twoRuns = (when) => {
      const before = ticks().length;
      return until(`two runs ${when}`, () => ticks().length >= before + 2);
    };
    await twoRuns('after the start');
    for (const [i, id] of ids.entries()) {
      const stopped = instances[i];
      stopped?.signal('SIGTERM');
      await until(`the exit of ${id}`, () => !stopped?.isRunning);
      await stopped?.succeeds();
      instances.push(project.start(`exec node cron.mjs ${id}`));
      await until(`the restart of ${id}`, () =>
        existsSync(join(project.folder, 'members', id, 'local', 'member.sock')),
      );
      await twoRuns(`after the restart of ${id}`);
    }
    await instances.find(({ isRunning, output }) => isRunning && output.includes('runs'))?.kill();
    await twoRuns('after an instance was killed');
    if (new Set(ticks()).size !== ticks().length) throw new Error(`a tick ran twice: ${ticks()}`);
  });
}

/**
 * @param {Project} project
 * @param {string} name
 * @param {(instances: Instance[]) => Promise<void>} check
 */
async function withInstances(project, name, check) {
  const program = printedProgram(name);
  if (program.trim().split('\n').length > maxLines) throw new Error(`${name} has more than ${maxLines} lines`);
  const base = await freeBaseFor(layout, ids.length);
  project.writeProgram(
    name,
    program.replace(/:700(\d)/g, (_, n) => `:${base + Number(n)}`),
  );
  rmSync(join(project.folder, 'members'), { recursive: true, force: true });
  const instances = ids.map((id) => project.start(`exec node ${name} ${id}`));
  try {
    await check(instances);
  } catch (error) {
    throw new Error(`${name}: ${error}\n${instances.map(({ output }) => output).join('\n')}`);
  } finally {
    await Promise.all(instances.map((program) => program.kill()));
  }
}
