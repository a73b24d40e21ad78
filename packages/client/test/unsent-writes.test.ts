import { RaftError } from '@raft/core';
import { expect, it, vi } from 'vitest';
import { Cluster, until } from './support/cluster.js';
import { connectTo, ScriptedNode } from './support/scripted-node.js';

const totalsOf = ({ unsent }) => {
  const totals = {};
  for (const [reason, count] of unsent.flatMap(Object.entries)) totals[reason] = (totals[reason] ?? 0) + count;
  return totals;
};

it('writes that fail without an attempt are reported to the node by their codes, and reads are not', async () => {
  const node = await ScriptedNode.start({ leader: null });
  const remote = await connectTo([node], { maxPendingCalls: 2 });
  const writes = ['a', 'b', 'no room'].map((command) => remote.apply(command, { timeoutMs: 1 }));
  await Promise.allSettled([...writes, remote.read('no room')]);
  await until(() => expect(totalsOf(node)).toEqual({ RAFT_ELECTION_TIMEOUT: 2, throttled: 1 }));
});

it('a write that was sent is left to the node, which has counted it', async () => {
  const node = await ScriptedNode.start();
  const remote = await connectTo([node], { maxPendingCalls: 1 });
  const sent = remote.apply('sent').catch(() => {});
  await until(() => expect(node.got('apply')).toHaveLength(1));
  node.send(['error', node.got('apply')[0][1], new RaftError('RAFT_OVERLOADED', 'no').toJSON()]);
  await sent;

  const caller = new AbortController();
  const unsent = remote.apply('unsent', { signal: caller.signal }).catch(() => {});
  caller.abort();
  await unsent;
  await until(() => expect(totalsOf(node)).toEqual({ aborted: 1 }));
});

it('a real node counts a write that its client has rejected', async () => {
  await using cluster = await Cluster.start(1);
  const count = vi.fn();
  cluster.leader.node.observe({ callsFailed: count });
  const remote = await cluster.connect({ maxPendingCalls: 1 });
  await remote.applyMany(['sent', 'no room']);
  await until(() => expect(count.mock.calls).toEqual([[{ reason: 'RAFT_OVERLOADED', commands: 1 }]]));
});
