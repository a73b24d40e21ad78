// The internal exports of 0.3.0 and earlier. Released packages import them with open ranges, so none may change. Add none.

export { forOperators } from './node/quotations.js';
export { parseSize } from './values/size.js';
