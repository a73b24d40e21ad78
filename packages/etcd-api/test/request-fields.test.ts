import { expect, it, vi } from 'vitest';
import { bytes } from './cluster.ts';
import { loneMember } from './connections.ts';
import { decoded, post } from './gateway.ts';

vi.setConfig({ testTimeout: 60_000 });
const key = bytes('key');

it('the gateway rejects an unknown enum name at any depth', async () => {
  const { url } = await loneMember();
  for (const [path, request] of [
    ['kv/txn', { compare: [{ key, result: 'NOTEQUAL' }] }],
    ['kv/txn', { success: [{ requestTxn: { compare: [{ key, target: 'value' }] } }] }],
    ['kv/range', { key, sortOrder: 'DESC' }],
    ['watch', { create_request: { key, filters: ['NOPUT', 'NO_DELETE'] } }],
    ['maintenance/alarm', { action: 'DISARM' }],
    ['auth/role/grant', { name: 'team', perm: { key, permType: 'write' } }],
  ] as const) {
    const { status, body } = await post(url, path, request);
    expect(status, path).toBe(400);
    expect(JSON.stringify(body), path).toContain('must be one of');
  }
});

it('a Proclaim that names no lease leaves the leader its lease', async () => {
  const { url } = await loneMember();
  const name = bytes('chair');
  const { lease, ...leader } = (await post(url, 'election/campaign', { name })).body.leader;
  await post(url, 'election/proclaim', { leader, value: bytes('news') });
  const { kv } = (await post(url, 'election/leader', { name })).body;
  expect(decoded(kv.value)).toBe('news');
  expect(kv.lease).toBe(lease);
});
