import { existsSync } from 'node:fs';
import { parseArgs } from 'node:util';
import { faultNames } from './draw-plan.js';

export const usage = `usage: npm run sim -- [options]
  --seeds N [--from S] [--minutes M] [--workers W] [--json]   many seeds; exit code 1 on any violation
  --seed N [--trace]                                          one seed
  --only a,b  --without a,b   kinds of faults
  --with a,b                  kinds of faults that every seed has, besides those that it draws
  --safety MS                 virtual milliseconds with faults
  --nodes N                   the initial voters of every seed
  --application FILE          runs that module's state machine and clients
  --beyond-budget             storage is destroyed on any number of machines: checks safety only`;

const options = {
  help: { type: 'boolean', short: 'h', default: false },
  seeds: { type: 'string' },
  from: { type: 'string', default: '1' },
  minutes: { type: 'string' },
  workers: { type: 'string' },
  json: { type: 'boolean', default: false },
  seed: { type: 'string' },
  trace: { type: 'boolean', default: false },
  only: { type: 'string' },
  with: { type: 'string' },
  without: { type: 'string' },
  safety: { type: 'string' },
  nodes: { type: 'string' },
  application: { type: 'string' },
  'beyond-budget': { type: 'boolean', default: false },
} as const;

export type Arguments = ReturnType<typeof parseArgs<{ options: typeof options }>>['values'];

/** The least value of each option that is an integer. */
const minima = [
  ['seeds', 1],
  ['from', 0],
  ['workers', 1],
  ['seed', 0],
  ['safety', 0],
  ['nodes', 1],
] as const;

export function listOf(text: string | undefined): string[] | undefined {
  if (text === undefined) return undefined;
  return text === 'none' ? [] : text.split(',');
}

/** Throws if an option is unknown or its value invalid: such a run would never end, or pass without checking anything. */
export function readArguments(args: string[]): Arguments {
  const { values } = parseArgs({ args, options });
  for (const [name, least] of minima) {
    const text = values[name];
    if (text !== undefined && !(text !== '' && Number.isSafeInteger(Number(text)) && Number(text) >= least)) {
      throw new Error(`--${name} must be an integer of at least ${least}, not "${text}"`);
    }
  }
  if (values.minutes !== undefined && !(Number(values.minutes) > 0)) {
    throw new Error(`--minutes must be a number above 0, not "${values.minutes}"`);
  }
  for (const name of [values.only, values.with, values.without].flatMap((text) => listOf(text) ?? [])) {
    if (!faultNames.includes(name)) {
      throw new Error(`there is no fault "${name}"; choose from: ${faultNames.join(', ')}`);
    }
  }
  if (values.application !== undefined && !existsSync(values.application)) {
    throw new Error(`--application: there is no file ${values.application}`);
  }
  return values;
}
