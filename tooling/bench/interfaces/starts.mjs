/** Setups whose operation is a new process, from its start to its exit. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { Program } from '../../processes/program.mjs';
import { account } from './parts.mjs';

/** @typedef {import('./parts.mjs').Plan} Plan */

/** The empty environment keeps the user's endpoints and contexts out. @param {Plan} plan @param {string[]} args */
const node =
  ({ folder }, ...args) =>
  () =>
    new Program(process.execPath, args, { cwd: folder, env: { HOME: folder } }).succeeds();

/** @param {Plan} plan @param {string[]} args */
const raft = (plan, ...args) => node(plan, join(plan.root, 'packages/cli/dist/cli.js'), ...args);

/** @satisfies {Record<string, import('./parts.mjs').Setup>} */
export const starts = {
  node: async (plan) => node(plan, '--eval', '0'),
  version: async (plan) => raft(plan, '--version'),
  status: async (plan) => raft(plan, '--endpoint', plan.url, 'status'),

  async restart(plan) {
    const restart = node(plan, fileURLToPath(new URL('restart.mjs', import.meta.url)), JSON.stringify(plan));
    await restart();
    return restart;
  },

  async readFile(plan) {
    const entries = Array.from({ length: plan.records }, (_, id) => [`account-${id}`, account(id)]);
    writeFileSync(join(plan.folder, 'map.json'), JSON.stringify(entries));
    return node(plan, '--eval', "new Map(JSON.parse(fs.readFileSync('map.json', 'utf8')))");
  },
};
