/**
 * Every embedded store with one fault in its files, after kill -9 and after a clean stop: none may lose a write silently or
 * crash. And with its last write torn at every byte: each must open.
 *
 *   npm run verify -- census [--copies 300] [--seed 1] [--cuts N] [--only lmdb,leveldb]
 */
import { fileURLToPath } from 'node:url';
import { jsonOf } from '../../processes/program.mjs';
import { checkArguments, forms, readArguments, rejectArguments } from '../../scripts/lib/arguments.mjs';
import { stores as all } from '../census/stores.mjs';

/**
 * @typedef {import('@raft/testing/storage').CensusReport} CensusReport
 * @typedef {{ kill: CensusReport, close: CensusReport, torn: import('@raft/testing/storage').TornWriteReport }} Figures
 */

const embedded = Object.keys(all);

/** @param {CensusReport} report */
const summary = ({ harmless, lostWrites, corrupt, failures }) =>
  `${harmless} harmless, ${lostWrites} lost writes reported, ${corrupt} corruption reported, ${failures.length} failures`;

/** @param {{ args: string[], log: (line: string) => void }} context */
export async function run({ args, log }) {
  const usage = 'usage: npm run verify -- census [--copies N] [--seed S] [--cuts N] [--only STORE,...]';
  const { values } = readArguments(usage, {
    args,
    options: {
      copies: { type: 'string', default: '300' },
      seed: { type: 'string', default: '1' },
      cuts: { type: 'string', default: 'Infinity' },
      only: { type: 'string', default: embedded.join(',') },
    },
  });
  checkArguments({ copies: values.copies, seed: values.seed }, forms.integer, usage);
  if (values.cuts !== 'Infinity') checkArguments({ cuts: values.cuts }, forms.integer, usage);
  if (!values.only.split(',').every((name) => embedded.some((known) => known === name)))
    rejectArguments(`--only takes some of ${embedded.join(',')}`, usage);
  const names = embedded.filter((name) => values.only.split(',').includes(name));
  const program = fileURLToPath(new URL('../census/main.mjs', import.meta.url));
  /** @type {Record<string, Figures>} */
  const stores = {};
  let passed = true;
  for (const name of names) {
    /** @type {Figures} */
    const { kill, close, torn } = await jsonOf([program, name, values.copies, values.seed, values.cuts]);
    stores[name] = { kill, close, torn };
    log(`${name} after kill: ${summary(kill)}`);
    log(`${name} after close: ${summary(close)}`);
    log(`${name} torn writes: ${torn.states} states, ${torn.failures.length} failures`);
    for (const failure of [kill, close, torn].flatMap(({ failures }) => failures)) {
      log(`  ${failure}`);
      passed = false;
    }
  }
  return { passed, stores };
}
