export type { StartOptions } from './options.js';
export { type StartedNode, startNode } from './start.js';
