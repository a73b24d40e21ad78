import { quickStartTest } from '../../../tooling/vitest/readme.js';

quickStartTest(new URL('..', import.meta.url), ['hello']);
