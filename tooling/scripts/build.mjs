/**
 * Compiles and bundles what has changed. The arguments are those of `tsc -b`.
 *
 *   node tooling/scripts/build.mjs [--force]
 */
import { runInherited } from '../processes/command.mjs';
import { bundleChanged } from './lib/bundles.mjs';
import { compiler } from './lib/targets.mjs';

const args = process.argv.slice(2);
process.exitCode = await runInherited(compiler(args));
if (process.exitCode === 0) await bundleChanged({ force: args.includes('--force') });
