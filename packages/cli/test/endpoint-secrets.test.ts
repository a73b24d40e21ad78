import { expect, it } from 'vitest';
import { raft } from './support/shell.js';

it.each([
  'http://me:Qp9vB7@127.0.0.1:1',
  'http://me:Qp9v/B7@127.0.0.1:1',
  'http://me:Qp9v#B7@127.0.0.1:1',
  'http://me:Qp9v,B7@127.0.0.1:1',
  'me:Qp9v B7@127.0.0.1:1',
  'http://127.0.0.1:1/?token=Qp9vB7',
])('the error for the endpoint %s has no part of the secret', async (endpoint) => {
  for (const { code, notes } of [
    await raft(['status', '--endpoint', endpoint]),
    await raft(['status'], { RAFT_ENDPOINT: endpoint }),
  ]) {
    expect(code).toBe(1);
    expect(notes).not.toMatch(/Qp9v|B7/);
  }
});

it.each(['https://me:Qp9vB7@host', 'https://me:Qp9v=B7@host', 'a=me:Qp9vB7@host', 'https://host/?token=Qp9vB7'])(
  'the error of init for the node %s has no part of the secret',
  async (node) => {
    const { code, notes } = await raft(['init', node]);
    expect(code).toBe(1);
    expect(notes).toContain('must be HOST or ID=HOST');
    expect(notes).not.toMatch(/Qp9v|B7/);
  },
);
