import { isObject, type Problem } from '../../checks/fields.js';
import { CronTicks, dayMs } from '../cron-ticks.js';
import type { ZoneOffsets } from '../cron-types.js';
import type { KvScheduleRule } from './types.js';

const minuteMs = 60_000;

type Test = (value: unknown, index?: number) => boolean;

const within =
  (min: number, max: number): Test =>
  (value) =>
    Number.isInteger(value) && (value as number) >= min && (value as number) <= max;
const listOf =
  (maxLength: number, isItem: Test): Test =>
  (list) =>
    Array.isArray(list) && list.length > 0 && list.length <= maxLength && list.every(isItem);
const objectOf =
  (tests: Readonly<Record<string, Test>>): Test =>
  (value) =>
    isObject(value) &&
    Object.keys(value).length === Object.keys(tests).length &&
    Object.entries(tests).every(([name, isValid]) => isValid(value[name]));

const isText: Test = (text) => typeof text === 'string' && text.length <= 1_024;
const isDayList = listOf(32, (day) => within(0, 31)(day) || (typeof day === 'string' && /^\d?L$/.test(day)));
const isDays: Test = (days) => days === null || isDayList(days);
const isOffset = within(-1_439, 1_439);
const isInterval = within(-1e8, 1e9);

const isRule = objectOf({
  expression: isText,
  timeZone: isText,
  zone: listOf(401, (number, index = 0) => (index % 2 === 0 ? isOffset : isInterval)(number)),
  fields: objectOf({
    seconds: listOf(60, within(0, 59)),
    minutes: listOf(60, within(0, 59)),
    hours: listOf(24, within(0, 23)),
    months: listOf(12, within(1, 12)),
    days: isDays,
    weekdays: isDays,
    week: within(0, 5),
  }),
});

export function scheduleRuleProblem(rule: unknown): Problem {
  return isRule(rule) ? undefined : 'rule must be a parsed cron expression: use schedule() of @raft/coordination';
}

/** The first tick after a date; infinity if there is none. */
export function tickAfter({ fields, zone }: KvScheduleRule, date: number): number {
  return new CronTicks(fields, { around: (day) => offsetsAround(zone, day) }).after(date);
}

function offsetsAround(zone: readonly number[], day: number): ZoneOffsets {
  const end = day + 2 * dayMs;
  let before = zone[0]! * minuteMs;
  for (let i = 1, changeAt = 0; i + 1 < zone.length; i += 2) {
    changeAt += zone[i]! * minuteMs;
    const after = zone[i + 1]! * minuteMs;
    if (changeAt > end) break;
    if (changeAt > day - dayMs) return { before, after, changeAt };
    before = after;
  }
  return { before, after: before, changeAt: end };
}
