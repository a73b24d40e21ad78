// The internal exports of 0.3.0 and earlier. Released packages import them, and their dependency ranges accept newer
// versions of this package, so none of these exports may change. Add new ones to `internal.ts` instead.

export { scheduleRuleOf } from './calendar/schedule.js';
export { queueEventsIn } from './queue/changes.js';
