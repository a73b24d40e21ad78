/** Finds what the parser and `Intl` accept, but would run at other times than its author has written. */
import { parseExpression, split } from './expression.js';
import { units } from './words.js';

/** How many values each of the six fields has. A larger step would start again with the next minute, hour and so on. */
const sizes = [60, 60, 24, 31, 12, 7] as const;
const dayField = 3;
const weekdayField = 5;

/** Says why a valid expression is misleading, and what to write instead. */
export function expressionProblem(expression: string, seed: string): string | undefined {
  if (expression.trim().startsWith('@')) return undefined;
  const fields = split(expression);
  for (const [i, text] of fields.entries()) {
    // AWS has six fields from minute to year, so the `?` of one of its days is our hour or month.
    if (text.includes('?') && i !== dayField && i !== weekdayField) {
      return `${units[i]} cannot be ?, and six fields begin with the second. If it comes from AWS, leave out the year and write weekdays as names; otherwise write *`;
    }
    const step = Math.max(...Array.from(text.matchAll(/\/(\d+)/g), ([, digits]) => Number(digits)));
    if (step > sizes[i]!) {
      return `a step counts only within its field, so for ${units[i]} it can be at most ${sizes[i]}, not ${step}. List the times, or use a step of a larger unit`;
    }
  }
  const { days, weekdays, week } = parseExpression(expression, seed);
  if (days === null || weekdays === null) return undefined;
  const isEveryDay = days.filter(Number.isInteger).length === sizes[dayField];
  const isEveryWeekday = !week && weekdays.filter(Number.isInteger).length === sizes[weekdayField];
  if (isEveryDay && isEveryWeekday) return undefined;
  const hasStarStep = [dayField, weekdayField].some((i) => fields[i]!.startsWith('*'));
  if (!(isEveryDay || isEveryWeekday || hasStarStep)) return undefined;
  return 'a day has a tick if it matches either the day of the month or the weekday, and other schedulers need both here. Write * in one of the two fields';
}

/** `Intl` reads `BST` as Bangladesh, and `EST` without daylight saving time. The exceptions mean what they say. */
export function isAmbiguousZone(timeZone: string): boolean {
  return /^(?!GMT|UCT|[CEMW]ET)[A-Z]{2}T$/i.test(timeZone);
}
