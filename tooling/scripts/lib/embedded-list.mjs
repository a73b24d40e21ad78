import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { manifests as inConsole } from '../../../apps/dashboard/scripts/generate.mjs';
import { packages } from './packages.mjs';

export const embeddedPage = 'docs/reference/embedded-libraries.md';

export function generate() {
  return { [embeddedPage]: embeddedList() };
}

/** The text of that page. It reads the licence comments of the built bundles, so it has the libraries' dependencies too. */
function embeddedList() {
  const rows = [...packages].flatMap(([name, { path }]) => {
    const dist = join(path, 'dist');
    const files = readdirSync(dist, { recursive: true, encoding: 'utf8' }).filter((file) => /\.c?js$/.test(file));
    const comments = /^\/\*! This file contains parts of (\S+) (\S+)\.$/gm;
    return files
      .flatMap((file) => [...readFileSync(join(dist, file), 'utf8').matchAll(comments)])
      .map(([, library, version]) => `| \`${library}\` | ${version} | \`${name}\` |`);
  });
  for (const file of inConsole) {
    const { name, version } = JSON.parse(readFileSync(file, 'utf8'));
    rows.push(`| \`${name}\` | ${version} | the console of \`@raft/admin-http\` |`);
  }
  return `# Embedded libraries

<!-- The build writes this page. -->

Our packages contain parts of these libraries. They are not in your lockfile, so \`npm audit\` does not see them, and an override does not
change them. Check advisories against this list; a fix needs a release of ours.

| library | version | contained in |
|---|---|---|
${[...new Set(rows)].sort().join('\n')}
`;
}
