import { expect, it } from 'vitest';
import type { Configuration } from '../../../src/contracts/configuration.js';
import { planRemove, planReplaceData } from '../../../src/node/membership/changes.js';
import { configurationOf } from '../../consensus/harness/index.js';

const configuration: Configuration = configurationOf({ voters: ['a', 'b', 'c'], learners: ['d'] });

it('a voter whose data have forgotten what they promised has no vote until it has caught up', () => {
  const target = planReplaceData('b', 'new')(configuration);
  expect(target).toMatchObject({ voters: ['a', 'c'], learners: ['d', 'b'] });
  expect(target?.members.find(({ id }) => id === 'b')).toMatchObject({ incarnation: 'new', promote: true });
});

it('a learner whose data are replaced stays a learner', () => {
  const target = planReplaceData('d', 'new')(configuration);
  expect(target).toMatchObject({ voters: ['a', 'b', 'c'], learners: ['d'] });
  expect(target?.members.find(({ id }) => id === 'd')).not.toHaveProperty('promote');
});

it('who is removed is neither a voter nor a learner any more', () => {
  const target = planRemove(['b', 'd'])(configuration);
  expect(target).toMatchObject({ voters: ['a', 'c'], learners: [] });
  expect(target?.members.map(({ id }) => id)).toEqual(['a', 'c']);
});
