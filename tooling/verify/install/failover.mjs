import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { freePorts } from '../../processes/ports.mjs';
import { until } from '../../processes/until.mjs';
import { programText } from './bundles.mjs';

/**
 * Runs three members of `joinCluster` and kills the leader. The others must go on counting, and repeat no count.
 * @param {import('./project.mjs').Project} project
 * @param {string} runtime The command in front of the program.
 */
export async function runFailover(project, runtime) {
  project.writeProgram('member.mts', programText('member.mts'));
  rmSync(join(project.folder, 'members'), { recursive: true, force: true });
  const peers = (await freePorts(3)).map((port, i) => `n${i}=127.0.0.1:${port}`);
  const members = peers.map((_, i) => project.start(`exec ${runtime} member.mts n${i} ${peers.join(',')}`));
  const countsOf = (/** @type {{ output: string }} */ { output }) => output.match(/^counted \d+/gm) ?? [];
  try {
    await until('a write of each member', () => members.every((member) => countsOf(member).length > 0));
    const leader = await until('a leader', () => members.find(({ output }) => output.endsWith('as leader\n')));
    await leader.kill();
    for (const survivor of members.filter((member) => member !== leader)) {
      const before = countsOf(survivor).length;
      await until('writes after the kill', () => countsOf(survivor).length >= before + 5);
    }
    const counts = members.flatMap(countsOf);
    if (new Set(counts).size !== counts.length) throw new Error('a count was repeated, so a write was lost');
  } catch (cause) {
    throw new Error(`${runtime} member.mts failed:\n${members.map(({ output }) => output).join('\n')}`, { cause });
  } finally {
    await Promise.all(members.map((member) => member.kill()));
  }
}
