import { defineConfig } from 'vitest/config';

export default defineConfig({
  test: {
    projects: [
      'packages/*/vitest.config.ts',
      'apps/*/vitest.config.ts',
      'tooling/vitest.config.ts',
      'tooling/*/vitest.config.ts',
    ],
    // Many tests wait for other processes and for timers.
    maxWorkers: 3,
    passWithNoTests: true,
  },
});
