import { mergeConfig } from 'vitest/config';
import preset from './preset.ts';

/**
 * For packages with many small test files, where importing the sources for each file takes longer than the tests. The files
 * share workers and modules, so they must not mock modules or leave global state behind.
 */
export default mergeConfig(preset, { test: { isolate: false, unstubEnvs: true } });
