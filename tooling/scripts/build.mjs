/**
 * Builds what has changed. The arguments are those of `tsc -b`.
 *
 *   node tooling/scripts/build.mjs [--force]
 */
import { build } from './lib/build.mjs';

try {
  await build(process.argv.slice(2));
} catch (error) {
  process.stderr.write(`${error instanceof Error ? error.message : String(error)}\n`);
  process.exitCode = 1;
}
