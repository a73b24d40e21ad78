import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { freeBaseFor } from '@raft/cli/launcher';
import { until } from '../../processes/until.mjs';
import { gettingStartedProgram } from './manual.mjs';

const numbers = [1, 2, 3];

/**
 * The ports that the program derives from `BASE_PORT`.
 * @param {number} _count
 * @param {number} base
 */
export const layout = (_count, base) =>
  numbers.map((n) => ({
    id: `${n}`,
    host: '127.0.0.1',
    httpPort: base + n,
    adminPort: base + n,
    raftPort: base + 100 + n,
  }));

/**
 * Runs the program of docs/tutorial/compose-a-node.md as three processes and sends the page's requests. Then kills all three, starts
 * them again, and expects the count to be there.
 * @param {import('./project.mjs').Project} project
 * @param {{ runtime?: string }} [options] The command in front of `node.mts`.
 */
export async function runGettingStarted(project, { runtime = 'node' } = {}) {
  project.writeProgram('node.mts', gettingStartedProgram());
  rmSync(join(project.folder, 'data'), { recursive: true, force: true });
  const base = await freeBaseFor(layout, numbers.length);

  /** @param {[method: string, node: number, count: number][]} requests */
  const serve = async (requests) => {
    const nodes = numbers.map((n) => project.start(`BASE_PORT=${base} ${runtime} node.mts ${n}`));
    try {
      const printed = (/** @type {string} */ text) => nodes.filter(({ output }) => output.includes(text)).length;
      const isReady = () => printed('serves http') === nodes.length && printed('is the leader') > 0;
      await until('the start of three nodes', isReady);
      for (const [method, node, count] of requests) {
        const response = await fetch(`http://127.0.0.1:${base + node}/ada`, { method });
        const text = await response.text();
        if (text !== `${count}\n`) throw new Error(`${method} on node ${node} answered ${text}, not ${count}`);
      }
    } catch (error) {
      throw new Error(`${runtime} node.mts: ${error}\n${nodes.map(({ output }) => output).join('\n')}`);
    } finally {
      await Promise.all(nodes.map((program) => program.kill()));
    }
  };
  await serve([
    ['POST', 1, 1],
    ['POST', 2, 2],
    ['GET', 3, 2],
  ]);
  await serve([['GET', 1, 2]]);
}
