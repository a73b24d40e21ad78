/** Old logs replay by what these tests expect. They try every declared option, and must pass unchanged with a new one. */
import { describe, expect, it } from 'vitest';
import { LoneMap } from '../../../../../tooling/vitest/lone-map.ts';
import { optionNamesAt } from '../../../src/recipes/queue/job-options.ts';
import { metaOf, scheduleOf } from '../../../src/recipes/queue/records.ts';

const declared = optionNamesAt(Number.POSITIVE_INFINITY);
const ofVersion3 = ['delayMs', 'priority', 'dedupeKey', 'group', 'attempts', 'backoff'];
const ofVersion4 = [...ofVersion3, 'id', 'runAt', 'runTimeoutMs', 'maxStalls', 'trace'];
const scheduled = ['priority', 'dedupeKey', 'group', 'attempts', 'backoff', 'runTimeoutMs', 'maxStalls'];
const samples = [1, 'a', true, `00-${'1'.repeat(32)}-${'1'.repeat(16)}-01`];

const fields = { seconds: [0], minutes: [0], hours: [0], months: [1], days: [1], weekdays: null, week: 0 };
const rule = { expression: '0 0 1 1 *', timeZone: 'UTC', zone: [0], fields };
const stored = (value) => ({ text: JSON.stringify(value) });

it('only an option of version 4 can make the stored options of a job invalid', () => {
  const isChecked = (name) => samples.some((value) => !(name in metaOf(stored({ [name]: value }))));
  expect(declared.filter(isChecked)).toEqual(ofVersion4);
});

it('the job of a stored schedule can have only options of version 4', () => {
  const isAccepted = (name) =>
    [...samples, { delayMs: 1 }].some((value) => scheduleOf(stored({ due: 0, tick: 0, rule, job: { [name]: value } })));
  expect(declared.filter(isAccepted)).toEqual(scheduled);
});

describe.each([4, 8])('at version %i', (version) => {
  const run = async (map, step) =>
    (await map.apply({ type: 'txn', then: [{ type: 'queue', queue: 'q', ...step }] })).value.results[0];

  it('a job has the options of version 4', () => {
    expect(optionNamesAt(version)).toEqual(ofVersion4);
  });

  it.each([
    [{ type: 'push', surplus: 1 }, ofVersion3],
    [{ type: 'push', surplus: 1, id: 'a' }, ofVersion4],
    [{ action: 'schedule', id: 'a', rule, job: { surplus: 1 } }, scheduled],
  ])('the rejection of an unknown option lists the released ones (%#)', async (step, names) => {
    const { message } = await run(new LoneMap({ version }), { value: 1, ...step }).catch((error) => error);
    expect(message.split(/\W+/).filter((word) => declared.includes(word))).toEqual(names);
  });

  it('a claim returns only the released options from what is stored', async () => {
    const returned = new Set();
    for (const meta of declared.flatMap((name) => samples.map((value) => ({ [name]: value })))) {
      const map = new LoneMap({ version });
      const { id } = await run(map, { type: 'push', value: 1 });
      await map.kv.set(`_coordination/queue/q/meta/${id}`, meta);
      const { jobs } = await run(map, { action: 'claim', count: 1, ttlMs: 1, worker: 'w' });
      for (const name of Object.keys(jobs[0])) returned.add(name);
    }
    expect(declared.filter((name) => returned.has(name))).toEqual(['group', 'id', 'runTimeoutMs', 'trace']);
  });
});
