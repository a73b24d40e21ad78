import { optionsTest } from '../../../tooling/vitest/readme.js';

optionsTest(new URL('..', import.meta.url));
