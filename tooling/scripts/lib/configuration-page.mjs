/** Generates the tables at the end of the manual's page on configuration from the declared keys. */
import { readFileSync } from 'node:fs';
import { configReference } from '@raft/config/internal';

const page = 'docs/reference/configuration.md';
const marker = '<!-- The build writes the rest of this page. Edit the keys in packages/config. -->\n';

export function generate() {
  const [text, tables] = readFileSync(new URL(`../../../${page}`, import.meta.url), 'utf8').split(marker);
  if (tables === undefined) throw new Error(`${page} lacks the line that precedes its tables. Restore it: ${marker}`);
  return {
    [page]: `${text}${marker}\n${configReference().map(section).join('\n')}`,
  };
}

/** @param {import('@raft/config/internal').ConfigGroup} group */
function section({ path, about, keys }) {
  const title = path === '' ? '' : `### \`${path}\`\n\n${about}\n\n`;
  const head = '| key | type | default | meaning | constraint |\n|---|---|---|---|---|\n';
  // The section on secrets describes the `_file` form of all of them.
  const secretFiles = keys.filter(({ type }) => type.endsWith('secret')).map((key) => `${key.path}_file`);
  const listed = keys.filter((key) => !secretFiles.includes(key.path));
  return `${title}${head}${listed.map((key) => row(key, path)).join('\n')}\n`;
}

/**
 * @param {import('@raft/config/internal').ConfigKey} key
 * @param {string} group
 */
function row({ path, type, rules, required, default: standard, otherwise, live, about }, group) {
  const name = group === '' ? path : path.slice(group.length + 1);
  const unset = required ? 'required' : standard === null ? (otherwise ?? '–') : `\`${standard}\``;
  // The description of a registry's key already begins with the registries that it is for.
  const isRepeated = (/** @type {string} */ rule) =>
    about.startsWith('For `') && rule.startsWith('must be left out unless `discovery.type`');
  // The path of a page is for the reader of an error.
  const withoutPage = (/** @type {string} */ rule) => rule.replace(/\. See docs\/\S+$/, '');
  const rule = rules
    .filter((one) => !isRepeated(one))
    .map(withoutPage)
    .join('; ');
  const cells = [`\`${name}\``, live ? `${type}, live` : type, unset, about, rule];
  return `| ${cells.map((cell) => cell.replaceAll('|', '\\|')).join(' | ')} |`;
}
