/** `npm run services -- install [NAME…]`: unpacks servers for tests into .cache/services, by default all that tests need. */
import { rejectArguments } from '../scripts/lib/arguments.mjs';
import { catalog, programNames } from './catalog.mjs';
import { install } from './install.mjs';

const [command, ...names] = process.argv.slice(2);
const chosen = programNames.filter((name) =>
  names.length === 0 ? !('onDemand' in catalog[name]) : names.includes(name),
);
if (command !== 'install' || chosen.length < new Set(names).size) {
  rejectArguments(
    `unknown: ${process.argv.slice(2).join(' ')}`,
    `usage: npm run services -- install [${programNames.join('|')}]`,
  );
}
for (const name of chosen) {
  try {
    await install(name);
    process.stdout.write(`${name}: installed\n`);
  } catch (error) {
    process.stderr.write(`${name}: ${error instanceof Error ? error.message : error}\n`);
    process.exitCode = 1;
  }
}
