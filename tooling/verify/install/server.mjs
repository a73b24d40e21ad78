import { readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { freeBaseFor } from '@raft/cli/launcher';
import { until } from '../../processes/until.mjs';
import { layout } from './getting-started.mjs';
import { printedLines } from './manual.mjs';

/**
 * The secure cluster of docs/guides/install.md, on free ports and with the default transport and store.
 * @param {import('./project.mjs').Project} project
 */
export async function runServer(project) {
  const base = await freeBaseFor(layout, 3);
  const lines = printedLines('server').replace(/ +#.*/g, '').replaceAll('npx raft', 'node_modules/.bin/raft');
  const [init, ...others] = lines.trim().split('\n');
  await project.run(`${init} --admin-port ${base + 1} --peer-port ${base + 101}`);
  const nodes = others.filter((line) => line.endsWith('&')).map((line) => project.start(line.slice(0, -1)));
  try {
    await until('three nodes have started', () => {
      if (nodes.some(({ isRunning }) => !isRunning)) throw new Error('a node has ended');
      return nodes.every(({ output }) => output.includes('"started"'));
    });
    const output = await project.run(others.filter((line) => !line.endsWith('&')).join('\n'));
    if (!output.endsWith('hello\n')) throw new Error(`the value was not read: ${output}`);
    const stored = readdirSync(join(project.folder, 'raft-cluster/data/n1'));
    if (!stored.includes('raft.db')) throw new Error(`the store has ${stored}, and no raft.db`);
  } catch (error) {
    throw new Error(`${error}\n${nodes.map(({ output }) => output).join('\n')}`);
  } finally {
    await Promise.all(nodes.map((program) => program.kill()));
    rmSync(join(project.folder, 'raft-cluster'), { recursive: true });
  }
}
