/**
 * Checks each performance floor of tooling/bench/floors.mjs, as the median ratio of adjacent windows.
 *
 *   node tooling/verify/run.mjs speed [--only cluster,core] [--rounds 5] [--seconds 2] [--soak 600] [--write]
 *
 * With `--write` the same measurements are kept in .cache/bench/reports.
 *
 * Takes about half an hour, ten minutes of them for the soak. On a machine that is busy with other things, whoever is woken
 * often looks worse than it is.
 */
import { spawn } from 'node:child_process';
import { join } from 'node:path';
import { floors, judge } from '../../bench/floors.mjs';
import { checkArguments, forms, readArguments } from '../../scripts/lib/arguments.mjs';

/** @param {{ root: string, args: string[], log: (line: string) => void }} context */
export async function run({ root, args, log }) {
  const usage = 'usage: npm run verify -- speed [--only SUITE,...] [--rounds N] [--seconds S] [--soak S] [--write]';
  const { values } = readArguments(usage, {
    args,
    options: {
      only: { type: 'string' },
      rounds: { type: 'string', default: '5' },
      seconds: { type: 'string', default: '2' },
      soak: { type: 'string', default: '600' },
      write: { type: 'boolean', default: false },
    },
  });
  checkArguments({ rounds: values.rounds }, forms.count, usage);
  checkArguments({ seconds: values.seconds, soak: values.soak }, forms.positive, usage);
  const suites = values.only?.split(',') ?? [...new Set(floors.map(({ suite }) => suite))];
  /** @type {import('../../bench/floors.mjs').FloorResult[]} */
  const verdicts = [];
  for (const suite of suites) {
    const seconds = suite === 'soak' ? values.soak : values.seconds;
    const asked = ['--suite', suite, '--rounds', values.rounds, '--seconds', seconds];
    const data = await measure(root, values.write ? [...asked, '--write'] : asked);
    for (const verdict of judge(suite, data)) {
      verdicts.push(verdict);
      const { what, figure, bound, met } = verdict;
      log(`${met ? 'met   ' : 'MISSED'} ${suite}: ${what}: ${figure.toFixed(2)}, ${bound}`);
    }
  }
  return { passed: verdicts.length > 0 && verdicts.every(({ met }) => met), verdicts };
}

/**
 * @param {string} root
 * @param {string[]} args
 * @returns {Promise<Record<string, unknown>>}
 */
function measure(root, args) {
  return new Promise((resolve, reject) => {
    const program = join(root, 'tooling', 'bench', 'run.mjs');
    const child = spawn(process.execPath, [program, ...args, '--json'], { stdio: ['ignore', 'pipe', 'inherit'] });
    let text = '';
    child.stdout.setEncoding('utf8').on('data', (part) => {
      text += part;
    });
    child.on('error', reject);
    child.on('close', (code) => {
      if (code === 0) resolve(JSON.parse(text));
      else reject(new Error(`the measurement ended with code ${code}: ${args.join(' ')}`));
    });
  });
}
