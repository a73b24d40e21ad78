import { inspect } from 'node:util';
import { adminClient } from '@raft/admin-http';
import { expect, it } from 'vitest';

it('the error for a URL that does not respond leaves out its query', async () => {
  const fetch = () => Promise.reject(new Error('connection refused'));
  const client = adminClient({ url: 'http://127.0.0.1:1/?token=Qp9vB7', fetch });
  const shown = await client.status().catch((error: unknown) => inspect(error));
  expect(shown).toContain('no response from http://127.0.0.1:1/?…');
  expect(shown).not.toContain('Qp9vB7');
});
