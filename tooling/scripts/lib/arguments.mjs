import { parseArgs } from 'node:util';

/** @typedef {{ accepts: (text: string) => boolean, what: string }} Form */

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
 * Exits unless each of the options that was given has the form.
 * @param {Record<string, string | undefined>} options by name
 * @param {Form} form
 * @param {string} usage
 */
export function checkArguments(options, { accepts, what }, usage) {
  for (const [name, text] of Object.entries(options)) {
    if (text !== undefined && !accepts(text)) rejectArguments(`--${name} must be ${what}, not "${text}"`, usage);
  }
}

/** @param {string} text */
const isInteger = (text) => text !== '' && Number.isSafeInteger(Number(text)) && Number(text) >= 0;

/** @satisfies {Record<string, Form>} */
export const forms = {
  integer: { accepts: isInteger, what: 'an integer' },
  integers: { accepts: (text) => text.split(',').every(isInteger), what: 'integers separated by commas' },
  count: { accepts: (text) => isInteger(text) && Number(text) > 0, what: 'an integer above 0' },
  positive: { accepts: (text) => Number(text) > 0, what: 'a number above 0' },
};
