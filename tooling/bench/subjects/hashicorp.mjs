import { mkdir } from 'node:fs/promises';
import { join } from 'node:path';
import { LineProgram } from '../../processes/line-program.mjs';
import { freePorts } from '../../processes/ports.mjs';
import { until } from '../../processes/until.mjs';
import { buildProgram } from '../go/build.mjs';
import { foreignMember } from '../lib/system-usage.mjs';

/**
 * Three members of hashicorp/raft with Bolt and TCP; the clients call the leader's
 * `Apply` in its own process.
 * @param {string} folder
 * @param {'defaults' | 'tuned'} settings
 * @returns {Promise<import('../lib/measure.mjs').Subject>}
 */
export async function startHashicorp(folder, settings) {
  const program = await buildProgram('hashicorp');
  const addresses = (await freePorts(3)).map((port) => `127.0.0.1:${port}`);
  const members = await Promise.all(
    addresses.map(async (_, id) => {
      const own = join(folder, String(id));
      await mkdir(own, { recursive: true });
      return new LineProgram(program, [String(id), own, addresses.join(','), settings]);
    }),
  );
  const leader = await until('the election of a leader of hashicorp/raft', async () => {
    const leads = await Promise.all(members.map((member) => member.ask({ method: 'leads' })));
    return members[leads.indexOf(true)];
  });
  const ordered = [leader, ...members.filter((member) => member !== leader)];
  return {
    name: settings === 'tuned' ? 'hashicorp/raft, tuned' : 'hashicorp/raft',
    hasNoJit: true,
    members: ordered.map(({ child }, index) => foreignMember(index === 0 ? 'leader' : `follower ${index}`, child)),
    async load(load) {
      const window = await leader.ask({ method: 'load', ...load });
      const lastIndexes = () => Promise.all(members.map((member) => member.ask({ method: 'lastIndex' })));
      await until('the followers catch up', async () => new Set(await lastIndexes()).size === 1, { everyMs: 1 });
      return /** @type {import('../lib/load.mjs').Window} */ (window);
    },
    async stop() {
      await Promise.all(members.map((member) => member.kill()));
    },
  };
}
