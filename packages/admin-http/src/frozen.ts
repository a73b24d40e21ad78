// The internal exports of 0.3.0 and earlier. Released packages import them with open ranges, so none may change. Add none.

export { admitter } from './access/admit.js';
