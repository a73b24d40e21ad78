import { runInherited } from '../../processes/command.mjs';
import { bundleChanged } from './bundles.mjs';
import { generateChanged, referenceGenerators, sourceGenerators } from './generated.mjs';
import { compiler } from './targets.mjs';

/** Generates, compiles and bundles what has changed since the last time. @param {string[]} args Those of `tsc -b`. */
export async function build(args = []) {
  const force = args.includes('--force');
  await generateChanged(sourceGenerators, { force });
  const code = await runInherited(compiler(args));
  if (code !== 0) throw new Error('The build failed.');
  await bundleChanged({ force });
  await generateChanged(referenceGenerators, { force });
}
