import { optionsTest } from '../../../tooling/vitest/readme.js';

optionsTest(new URL('..', import.meta.url), 'src/discovery.ts');
