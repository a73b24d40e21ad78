/**
 * What the `raft` command needs to read and write an operator's words. It does not load the schema, which takes long to build.
 * @internal
 * @module
 */

import { loadYaml as load } from './on-demand.cjs';

export { forOperators } from './node/quotations.js';
export { parseSize } from './values/size.js';

/** Has a type of its own, because that of the CommonJS file is not published. */
export const loadYaml: () => typeof import('yaml') = load;
