/** The `build` script of each package: builds the one in the working directory. */
import { buildPackage } from './lib/build-package.mjs';
import { rejectEditedSources } from './lib/edited-sources.mjs';

try {
  await buildPackage(process.cwd());
  rejectEditedSources();
} catch (error) {
  process.stderr.write(`${error instanceof Error ? error.message : String(error)}\n`);
  process.exitCode = 1;
}
