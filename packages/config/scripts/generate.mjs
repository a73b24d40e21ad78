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
  const head = '| key | type | default | rule | live | |\n|---|---|---|---|---|---|\n';
  return `${title}${head}${keys.map((key) => row(key, path)).join('\n')}\n`;
}

/**
 * @param {import('@raft/config').ConfigKey} key
 * @param {string} group
 */
function row({ path, type, rules, required, default: standard, otherwise, live, about }, group) {
  const name = group === '' ? path : path.slice(group.length + 1);
  const unset = required ? 'required' : standard === null ? (otherwise ?? '–') : `\`${standard}\``;
  const cells = [`\`${name}\``, type, unset, rules.join('; '), live ? 'live' : '', about];
  return `| ${cells.map((cell) => cell.replaceAll('|', '\\|')).join(' | ')} |`;
}

if (import.meta.url === pathToFileURL(argv[1] ?? '').href) {
  for (const [file, content] of Object.entries(generate())) writeFileSync(new URL(file, import.meta.url), content);
}
