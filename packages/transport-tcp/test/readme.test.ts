import { importQuickStart, optionsTest, quickStartTest, stubFreePorts } from '../../../tooling/vitest/readme.js';

quickStartTest(new URL('..', import.meta.url), ['hello'], async (folder) => {
  await stubFreePorts('PORTS', 3);
  await importQuickStart(folder);
});

optionsTest(new URL('../../wire/', import.meta.url), 'src/transport/options.ts');
