import { parseArgs } from 'node:util';

/** Ends a script that was called wrongly. @param {string} problem @param {string} usage @returns {never} */
export function rejectArguments(problem, usage) {
  process.stderr.write(`${problem}\n${usage}\n`);
  process.exit(2);
}

/**
 * Parses the command line. Prints the usage and exits on `--help`, and on an unknown option.
 * @template {import('node:util').ParseArgsConfig} T
 * @param {string} usage
 * @param {T} config
 */
export function readArguments(usage, config) {
  if (process.argv.slice(2).some((arg) => arg === '--help' || arg === '-h')) {
    process.stdout.write(`${usage}\n`);
    process.exit(0);
  }
  try {
    return parseArgs(config);
  } catch (error) {
    return rejectArguments(/** @type {Error} */ (error).message, usage);
  }
}

/**
 * Exits unless each of the options that was given matches `pattern`.
 * @param {Record<string, string | undefined>} options by name
 * @param {{ pattern: RegExp, what: string }} form
 * @param {string} usage
 */
export function checkArguments(options, { pattern, what }, usage) {
  for (const [name, text] of Object.entries(options)) {
    if (text !== undefined && !pattern.test(text)) rejectArguments(`--${name} must be ${what}, not "${text}"`, usage);
  }
}

export const forms = {
  integer: { pattern: /^\d+$/, what: 'an integer' },
  integers: { pattern: /^\d+(,\d+)*$/, what: 'integers separated by commas' },
  count: { pattern: /^[1-9]\d*$/, what: 'an integer above 0' },
  positive: { pattern: /^(?=.*[1-9])\d*\.?\d+$/, what: 'a number above 0' },
};
