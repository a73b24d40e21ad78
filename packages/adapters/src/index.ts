/** Each adapter is a subpath, so that a program loads only the library that it uses. */
export type { StoreOptions } from './folder.js';
