/**
 * What the CLI and the console need beyond the public API. All of it must run in a browser.
 * Only the names of `frozen.ts` stay. A package that imports another one takes the range `workspace:~`.
 * @internal
 * @module
 */
// biome-ignore lint/performance/noReExportAll: that list never changes
export * from './frozen.js';
