/** `npm run pack -- DIR`: writes a tarball of each package, as docs/install.md describes. */
import { readdirSync } from 'node:fs';
import { resolve } from 'node:path';
import { writeTarballs } from './lib/tarballs.mjs';

const [folder, ...rest] = process.argv.slice(2);
try {
  if (!folder || folder.startsWith('-') || rest.length > 0) throw new Error('usage: npm run pack -- DIR');
  // npm runs scripts in the root of the workspace; a relative path is meant from where it was typed.
  const destination = resolve(process.env.INIT_CWD ?? '.', folder);
  const files = await writeTarballs(destination);
  process.stdout.write(`${files.join('\n')}\n${files.length} tarballs written to ${destination}\n`);
  const others = readdirSync(destination).filter((name) => /^raft-.*\.tgz$/.test(name) && !files.includes(name));
  if (others.length > 0) {
    process.stderr.write(`The install lines also match these tarballs. Move them away first: ${others.join(' ')}\n`);
  }
} catch (error) {
  process.stderr.write(`${error instanceof Error ? error.message : String(error)}\n`);
  process.exitCode = 1;
}
