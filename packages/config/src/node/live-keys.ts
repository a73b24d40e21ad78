import { catalogKey } from '../schema/catalog.js';
import { isHotKey, optionOf } from './tuning.js';

/** Whether a reload applies a new value of the key. */
export const isLive = (path: string): boolean =>
  optionOf(path) === undefined ? (catalogKey(path)?.live ?? false) : isHotKey(path);
