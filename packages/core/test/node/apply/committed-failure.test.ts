import { expect, it } from 'vitest';
import { TestCluster } from '../support/cluster.js';

const failing = () => ({
  apply() {
    throw new TypeError('a bug');
  },
  async *snapshot() {},
  async restore() {},
});

it.each(['leader', 'follower'])(
  'the caller of a command that stops its node, a %s, learns that it is committed',
  async (role) => {
    await using cluster = new TestCluster(['a', 'b', 'c']);
    await Promise.all(
      [...'abc'].map((id) =>
        cluster.start(id, { stateMachine: role === 'leader' || id === 'c' ? failing() : { ...failing(), apply() {} } }),
      ),
    );
    await cluster.node('a').transferLeadership(role === 'leader' ? 'c' : 'a');
    await expect(cluster.node('c').apply({})).rejects.toMatchObject({
      code: 'RAFT_STATE_MACHINE_FAILED',
      message: expect.stringMatching(/; the command is committed, but this node has no result for it$/),
      indeterminate: true,
    });
  },
);
