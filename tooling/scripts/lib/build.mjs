import { runInherited } from '../../processes/command.mjs';
import { bundleChanged } from './bundles.mjs';
import { compiler } from './targets.mjs';

/** Compiles and bundles what has changed since the last time. */
export async function build() {
  const code = await runInherited(compiler([]));
  if (code !== 0) throw new Error('The build failed.');
  await bundleChanged();
}
