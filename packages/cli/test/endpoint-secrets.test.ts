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
