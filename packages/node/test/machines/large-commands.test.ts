import { EntryType } from '@raft/core';
import { defineStateMachine } from '@raft/state-machine';
import { describe, expect, it } from 'vitest';
import { inVirtualTime } from '../pairs/world.ts';
import { DeployedCluster } from '../support/deployed-cluster.ts';

const files = defineStateMachine({
  initial: { sizes: [] },
  commands: { put: ({ sizes }, content) => sizes.push(content.length) },
  queries: { sizes: ({ sizes }) => sizes },
});

describe.each(['machines', 'stateMachine'])('with %s', (form) => {
  it.each([
    ['text', (size) => 'x'.repeat(size)],
    ['bytes', (size) => new Uint8Array(size)],
  ])('a command may have up to 1 MiB of %s, also through a follower and in a replay', (_, contentOf) =>
    inVirtualTime(async () => {
      await using cluster = new DeployedCluster(3, form);
      await cluster.joinAll(files);
      const follower = cluster.nodes.findIndex(({ isLeader }) => !isLeader);
      await cluster.at(follower).apply('put', contentOf(1_040_000));
      const tooLarge = cluster.at(follower).apply('put', contentOf(1_050_000));
      await expect(tooLarge).rejects.toMatchObject({ code: 'RAFT_COMMAND_TOO_LARGE' });
      await cluster.kill(follower);
      await cluster.join(follower, files);
      expect((await cluster.at(follower).read('sizes')).value).toEqual([1_040_000]);
    }),
  );
});

it('a command that fits as JSON keeps the bytes of 0.14.0, by which a session recognizes its retry', () =>
  inVirtualTime(async () => {
    await using cluster = new DeployedCluster(1);
    await cluster.joinAll(files);
    const payload = 'x'.repeat(700_000);
    const { index } = await cluster.at(0).apply('put', payload);
    const [{ type, data }] = await cluster.nodes[0].readLog({ from: index, limit: 1 });
    const packed = btoa(JSON.stringify([{ type: 1, payload: 2 }, 'put', payload]));
    expect(type).toBe(EntryType.normal);
    expect(Buffer.from(data).toString() === `{"type":"machine","name":"seats","data":"${packed}"}`).toBe(true);
  }));
