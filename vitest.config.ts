import { defineConfig } from 'vitest/config';

export default defineConfig({
  test: {
    projects: [
      'packages/*/vitest.config.ts',
      'apps/*/vitest.config.ts',
      'tooling/vitest.config.ts',
      'tooling/*/vitest.config.ts',
    ],
    // One more than CI has cores: tests of real processes and sockets mostly wait.
    maxWorkers: 3,
    passWithNoTests: true,
  },
});
