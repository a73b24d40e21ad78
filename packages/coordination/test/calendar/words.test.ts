import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { parseExpression } from '../../src/calendar/expression.ts';

const nameOf = (unit, date) => new Date(date).toLocaleString('en', { [unit]: 'long', timeZone: 'UTC' });
const months = Array.from({ length: 12 }, (_, n) => [nameOf('month', Date.UTC(2030, n)), n + 1]);
const weekdays = Array.from({ length: 7 }, (_, n) => [nameOf('weekday', Date.UTC(2030, 0, 6 + n)), n]);
const spellings = (names) =>
  names.flatMap(([name, n]) => [name, name.slice(0, 3)].map((one) => [one.toLowerCase(), n]));
const numbersByField = [[], [], [], [], months, weekdays].map((names) => new Map(spellings(names)));
const forms = ['_', '1,_', '_,_', '_-_', '0-_', '1-_', '6-_', '_-1', '_-6/2', '_/2', '3,_-4', '_#2'];

const parse = (field, text) => parseExpression(['0', '0', '9', '*', '*', '*'].with(field, text).join(' '), 'job');

function outcome(field, text) {
  try {
    return parse(field, text);
  } catch {
    return 'rejected';
  }
}

it.each([4, 5])('a name in field %i means its number, in any case, list and range', async (field) => {
  const numbers = numbersByField[field];
  for (const [name, number] of numbers) expect(parse(field, name)).toEqual(parse(field, number));
  const names = fc.mixedCase(fc.constantFrom(...numbers.keys()));
  const property = fc.property(names, fc.constantFrom(...forms, '_L'), (name, form) => {
    const numbered = form.replaceAll('_', numbers.get(name.toLowerCase()));
    expect(outcome(field, form.replaceAll('_', name))).toEqual(outcome(field, numbered));
  });
  await fc.assert(property, { numRuns: 300 });
});

it('any other word is rejected by its name, in any field, case, list and range', async () => {
  const starts = fc.constantFrom('5', 'H', 'x', ...numbersByField.flatMap((numbers) => [...numbers.keys()]));
  const ends = fc.oneof(fc.constantFrom('day', 'H', 'mon', 's'), fc.stringMatching(/^[a-km-z]{0,4}$/));
  const words = fc.mixedCase(fc.tuple(starts, ends).map((parts) => parts.join('')));
  const property = fc.property(fc.nat(5), words, fc.constantFrom(...forms), (field, word, form) => {
    fc.pre(word.length > 1 && !numbersByField[field].has(word.toLowerCase()));
    expect(() => parse(field, form.replaceAll('_', word))).toThrow(`'${word}' is not a`);
  });
  await fc.assert(property, { numRuns: 1_000 });
});
