import { memoryStorage } from '@raft/core';
import { defineStateMachine } from '@raft/state-machine';
import { expect, it } from 'vitest';
import { newFolder, quiet } from '../../../tooling/vitest/member-setting.ts';
import { Sum } from '../../../tooling/vitest/sum.ts';
import { joinCluster } from '../src/index.ts';

const inThisLoop = () => ({ dir: newFolder(), thread: false, config: quiet }) as const;

it('a join that fails after its member has started closes the storage', async () => {
  const storage = memoryStorage();
  const definition = defineStateMachine({ initial: {}, commands: {} });
  const client = (): never => {
    throw new Error('no client');
  };
  const machines = { broken: { ...definition, client } };
  await expect(joinCluster({ ...inThisLoop(), storage, machines })).rejects.toThrow('no client');
  await storage.open();
});

it('a change that is aborted after it was sent is indeterminate, and not fatal', async () => {
  const caller = new AbortController();
  const stateMachine = Object.assign(new Sum(), {
    async *snapshot(): AsyncGenerator<Uint8Array> {
      caller.abort();
      yield Buffer.from('0');
    },
  });
  await using cluster = await joinCluster({ ...inThisLoop(), stateMachine });
  const error = { code: 'RAFT_TIMEOUT', fatal: false, indeterminate: true };
  await expect(cluster.snapshot({ signal: caller.signal })).rejects.toMatchObject(error);
});
