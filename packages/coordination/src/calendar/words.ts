/** The words in the fields of a cron expression. */

export const weekdayNames: readonly string[] = [
  'sunday',
  'monday',
  'tuesday',
  'wednesday',
  'thursday',
  'friday',
  'saturday',
];
const monthNames = [
  'january',
  'february',
  'march',
  'april',
  'may',
  'june',
  'july',
  'august',
  'september',
  'october',
  'november',
  'december',
];
export const units = ['a second', 'a minute', 'an hour', 'a day of the month', 'a month', 'a weekday'] as const;
const namesByUnit: Partial<Record<(typeof units)[number], readonly string[]>> = {
  'a month': monthNames,
  'a weekday': weekdayNames,
};

/**
 * Shortens the names in one of the six fields to the three letters that the parser knows. Throws for any other word,
 * because the parser would turn some, such as `HH` or `2H`, into a number.
 */
export function withShortNames(text: string, field: number): string {
  const unit = units[field]!;
  const names = namesByUnit[unit];
  return text.replace(/[\p{L}\d]+/gu, (word) => {
    if (/^(\d*|H)L?$/.test(word)) return word;
    const last = unit === 'a weekday' && /l$/i.test(word) ? word.slice(-1) : '';
    const given = word.slice(0, word.length - last.length).toLowerCase();
    if (names?.some((name) => given === name || given === name.slice(0, 3))) return word.slice(0, 3) + last;
    const advice = names === undefined ? '' : '; write an English name in full, or its first three letters';
    throw new Error(`'${word}' is not ${unit}${advice}`);
  });
}
