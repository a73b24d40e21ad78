import { expect, it } from 'vitest';
import { missingFields } from '../src/values/missing-fields.ts';

it('names the fields that a stored state lacks, but not missing array elements', () => {
  const initial = { count: 0, settings: { limit: 1 }, list: [1], optional: undefined };
  expect(missingFields(initial, { settings: {}, list: [] })).toEqual(['state.count', 'state.settings.limit']);
});
