export type { TestClusterOptions } from './options.js';
