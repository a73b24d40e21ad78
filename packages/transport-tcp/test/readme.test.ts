import { optionsTest, quickStartTest, stubFreePorts } from '../../../tooling/vitest/readme.js';

quickStartTest(new URL('..', import.meta.url), () => stubFreePorts('PORTS', 3).then(() => import('./quick-start.js')), [
  'hello',
]);

optionsTest(new URL('../../wire/', import.meta.url), 'src/transport/options.ts');
