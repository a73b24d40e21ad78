import { expect, it } from 'vitest';
import { obstacleOf } from '../src/restart-safety.js';

it('lets no member stop during a change of voters, although all have caught up', () => {
  const own = { node: { state: 'running' }, cluster: { hasQuorum: true }, stats: { lastApplied: 7 } };
  const rows = ['a', 'b', 'c'].map((id) => ({ id, suffrage: 'voter', isAvailable: true, own }));
  const obstacle = (inJointConfiguration) => obstacleOf({ hasQuorum: true, inJointConfiguration, rows }, 7);
  expect(obstacle(false)).toBeUndefined();
  expect(obstacle(true)).toBe('a change of the membership is in progress');
});
