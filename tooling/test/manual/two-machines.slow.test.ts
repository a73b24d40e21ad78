import { join } from 'node:path';
import { silentLogger } from '@raft/core';
import { joinCluster } from '@raft/node';
import { expect, it, onTestFinished } from 'vitest';
import { raft } from '../../../packages/cli/test/support/shell.ts';
import { freePorts } from '../../processes/ports.mjs';
import { newFolder } from '../../vitest/folders.ts';

async function twoMachines({ learner }) {
  const folder = newFolder();
  const ports = await freePorts(2);
  const peers = [`a=127.0.0.1:${ports[0]}`, `b=127.0.0.1:${ports[1]}`];
  const start = async (id) => {
    const member = await joinCluster({ id, peers, dir: join(folder, id), thread: false, logger: silentLogger });
    onTestFinished(() => member.stop({ graceful: false }));
    return member;
  };
  const [a, b] = await Promise.all([start('a'), start('b')]);
  if (learner) await a.demoteNode('b', { timeoutMs: 60_000 });
  await b.kv.set('early', 1);
  await b.kv.get('early');
  return { a, b, folder, start };
}

it('two voters take no write after the loss of one', async () => {
  const { a, b } = await twoMachines({ learner: false });
  await b.stop({ graceful: false });
  await expect(a.kv.set('late', 2, { timeoutMs: 3_000 })).rejects.toMatchObject({
    code: expect.stringMatching(/^RAFT_(ELECTION_)?TIMEOUT$/),
  });
});

it('a voter writes without its learner, and the learner recovers with what it had', async () => {
  const { a, b, folder, start } = await twoMachines({ learner: true });
  await b.stop();
  await a.kv.set('late', 2);
  await a.stop({ graceful: false });
  expect(await raft(['--dir', join(folder, 'b'), 'recover', '--yes'])).toMatchObject({ code: 0 });
  const { kv } = await start('b');
  expect([(await kv.get('early'))?.value, await kv.get('late')]).toEqual([1, null]);
});
