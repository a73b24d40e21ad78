/** `npm run example`: runs three instances of the example service until Ctrl-C. */
import { join } from 'node:path';
import { runInstances } from './instances.mjs';

await runInstances('service', ({ urls: [a, b], killA, folder }) => {
  const cookies = join(folder, 'cookies');
  const curl = `${process.platform === 'win32' ? 'curl.exe' : 'curl'} -b ${cookies} -c ${cookies}`;
  return `
Log in at a:      ${curl} -X POST ${a}/login/ann
Kill a:           ${killA}
b knows you:      ${curl} ${b}/
The sixth login within a minute is refused, at any instance. Ctrl-C stops everything.
`;
});
