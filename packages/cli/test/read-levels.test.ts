import { expect, it } from 'vitest';
import { raft } from './support/shell.js';

it.each(['strong', 'eventual'])('read --consistency %s says which level to write', async (level) => {
  const { code, notes } = await raft(['read', '--consistency', level]);
  expect(code).not.toBe(0);
  expect(notes).toContain('Write linearizable for strong, and local for eventual');
});
