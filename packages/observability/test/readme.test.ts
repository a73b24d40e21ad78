import { quickStartTest } from '../../../tooling/vitest/readme.js';

const printed = 'raft_operations_total{cluster="default",node="node-1"} 1';
quickStartTest(new URL('..', import.meta.url), [printed]);
