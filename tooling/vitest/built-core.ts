import { createRequire } from 'node:module';
import { mergeConfig, type Plugin } from 'vitest/config';
import preset from './preset.ts';

const { resolve } = createRequire(import.meta.url);

const builtCore: Plugin = {
  name: 'built-core',
  enforce: 'pre',
  resolveId: (id) => (/^@raft\/core($|\/)/.test(id) ? resolve(id).replaceAll('\\', '/') : undefined),
  load(id) {
    if (!id.includes('/packages/core/src/')) return;
    // A spy on one copy would see nothing of the other, and its test could pass without checking anything.
    throw new Error(
      `${id} would be a second copy of the core. Import it in the test file itself, which then runs on the sources.`,
    );
  },
};

/**
 * The preset, with the core loaded by Node from its bundle, which is faster to import and to run than what Vitest compiles.
 * The core imports no other package, so those can stay sources without being loaded twice.
 */
export default mergeConfig(preset, {
  plugins: [builtCore],
  test: { server: { deps: { external: [/\/packages\/core\/dist\//] } } },
});
