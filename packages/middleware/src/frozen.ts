// The internal exports of 0.3.0 and earlier. Released packages import them with open ranges, so none may change. Add none.

export { send as sendResponse } from './adapters/node-http.js';
export { leaderUrlOf } from './leader-url.js';
