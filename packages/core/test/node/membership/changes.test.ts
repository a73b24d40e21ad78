import type { Configuration } from '@raft/base';
import { expect, it } from 'vitest';
import { planReadmit, planRemove } from '../../../src/node/membership/changes.js';
import { configurationOf } from '../../consensus/harness/index.js';

const configuration: Configuration = configurationOf({ voters: ['a', 'b', 'c'], learners: ['d'] });

it('a voter that has lost its hard state has no vote until it has caught up', () => {
  const target = planReadmit('b', 'new')(configuration);
  expect(target).toMatchObject({ voters: ['a', 'c'], learners: ['d', 'b'] });
  expect(target?.members.find(({ id }) => id === 'b')).toMatchObject({ incarnation: 'new', promote: true });
});

it('a readmitted learner stays a learner', () => {
  const target = planReadmit('d', 'new')(configuration);
  expect(target).toMatchObject({ voters: ['a', 'b', 'c'], learners: ['d'] });
  expect(target?.members.find(({ id }) => id === 'd')).not.toHaveProperty('promote');
});

it('a removed member is neither a voter nor a learner', () => {
  const target = planRemove(['b', 'd'])(configuration);
  expect(target).toMatchObject({ voters: ['a', 'c'], learners: [] });
  expect(target?.members.map(({ id }) => id)).toEqual(['a', 'c']);
});
