import { quickStartTest } from '../../../tooling/vitest/readme.js';

quickStartTest(new URL('..', import.meta.url), ['node-1', 1]);
