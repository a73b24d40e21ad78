import { join } from 'node:path';
import { expect, it } from 'vitest';
import { newFolder } from '../../../tooling/vitest/member-setting.ts';
import { joinCluster } from '../src/index.ts';

it.each([
  ['must contain this node', () => ({ id: 'z' })],
  ['write ID=host:port', () => ({ peers: '127.0.0.1:1,127.0.0.1:2' })],
  ['missing.yaml', (dir) => ({ config: join(dir, 'missing.yaml') })],
])('a join is rejected with "%s"', async (message, wrong) => {
  const dir = newFolder();
  await expect(
    joinCluster({ id: 'a', peers: 'a=127.0.0.1:1', dir, thread: false, ...wrong(dir) }),
  ).rejects.toMatchObject({
    code: 'RAFT_INVALID_CONFIG',
    message: expect.stringContaining(message),
  });
});
