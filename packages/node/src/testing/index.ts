export { createTestCluster, type TestCluster } from './cluster.js';
export type { TestClusterOptions } from './options.js';
export type { TestProcess } from './process.js';
