import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { freeBaseFor } from '@raft/cli/launcher';
import { until } from '../../processes/until.mjs';
import { layout } from './getting-started.mjs';
import { printedProgram } from './manual.mjs';

/** @typedef {import('./project.mjs').Project} Project */
/** @typedef {ReturnType<Project['start']>} Instance */

const ids = ['a', 'b', 'c'];
const maxLines = 10;

/**
 * Runs the two programs of the README's quick start, each as three processes.
 * @param {Project} project
 */
export async function runQuickStart(project) {
  await withInstances(project, 'config.mjs', async (instances) => {
    await until('three increments on every instance', () =>
      instances.every(({ output }) => output.includes('config/workers 3')),
    );
  });
  await withInstances(project, 'cron.mjs', async (instances) => {
    const ticks = () => instances.flatMap(({ output }) => output.match(/(?<=runs )\S+/g) ?? []);
    await until('a run', () => ticks().length > 0);
    await instances.find(({ output }) => output.includes('runs'))?.kill();
    const before = ticks().length;
    await until('a run after its instance was killed', () => ticks().length > before);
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
  rmSync(join(project.folder, 'data'), { recursive: true, force: true });
  const instances = ids.map((id) => project.start(`node ${name} ${id}`));
  try {
    await check(instances);
  } catch (error) {
    throw new Error(`${name}: ${error}\n${instances.map(({ output }) => output).join('\n')}`);
  } finally {
    await Promise.all(instances.map((program) => program.kill()));
  }
}
