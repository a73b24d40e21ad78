import { expect, it } from 'vitest';
import { blocksIn } from './pages.ts';

it('only the guide about leader tasks has examples with onLeadership, which turns the fast failover off', () => {
  const paths = blocksIn('ts', 'js')
    .filter(({ code }) => code.includes('.onLeadership('))
    .map(({ path }) => path);
  expect([...new Set(paths)]).toEqual(['docs/guides/leader-election.md']);
});
