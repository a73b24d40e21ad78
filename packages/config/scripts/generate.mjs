/**
 * Generates schema.json and the project's docs/reference/configuration.md from the declared keys. The manual's text is in
 * scripts/configuration.md.
 *
 *   pnpm --filter @raft/config generate
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { argv } from 'node:process';
import { pathToFileURL } from 'node:url';
import { configJsonSchema, configReference } from '@raft/config';

/** The generated files, by their path relative to this script. */
export function generate() {
  const text = readFileSync(new URL('configuration.md', import.meta.url), 'utf8');
  return {
    '../schema.json': `${JSON.stringify(configJsonSchema(), null, 2)}\n`,
    '../../../docs/reference/configuration.md': text.replace('<!-- keys -->\n', () =>
      configReference().map(section).join('\n'),
    ),
  };
}

/** @param {import('@raft/config').ConfigGroup} group */
function section({ path, about, keys }) {
  const title = path === '' ? '' : `### \`${path}\`\n\n${about}\n\n`;
  const head = '| key | type | default | meaning |\n|---|---|---|---|\n';
  // The section on secrets describes the `_file` form of all of them.
  const secretFiles = keys.filter(({ type }) => type.endsWith('secret')).map((key) => `${key.path}_file`);
  const listed = keys.filter((key) => !secretFiles.includes(key.path));
  return `${title}${head}${listed.map((key) => row(key, path)).join('\n')}\n`;
}

/**
 * @param {import('@raft/config').ConfigKey} key
 * @param {string} group
 */
function row({ path, type, rules, required, default: standard, otherwise, live, about }, group) {
  const name = group === '' ? path : path.slice(group.length + 1);
  const unset = required ? 'required' : standard === null ? (otherwise ?? '–') : `\`${standard}\``;
  // The description of a registry's key already begins with the registries that it is for.
  const isRepeated = (/** @type {string} */ rule) =>
    about.startsWith('For `') && rule.startsWith('must be left out unless `discovery.type`');
  const rule = rules.filter((one) => !isRepeated(one)).join('; ');
  const meaning = rule === '' ? about : `${about} ${rule.replace(/^./, (first) => first.toUpperCase())}.`;
  const cells = [`\`${name}\``, live ? `${type}, live` : type, unset, meaning];
  return `| ${cells.map((cell) => cell.replaceAll('|', '\\|')).join(' | ')} |`;
}

if (import.meta.url === pathToFileURL(argv[1] ?? '').href) {
  for (const [file, content] of Object.entries(generate())) writeFileSync(new URL(file, import.meta.url), content);
}
