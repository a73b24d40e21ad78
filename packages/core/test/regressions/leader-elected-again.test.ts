import { expect, it } from 'vitest';
import { LeaderRpc } from '../../src/node/leadership/leader-rpc.js';
import { Conditions } from '../../src/node/loop/conditions.js';
import { Calls } from '../../src/node/loop/pending-calls.js';
import { RequestIds } from '../../src/node/loop/request-ids.js';
import { capabilities } from '../node/support/capabilities.js';
import { after, clock } from '../node/support/clock.js';
import { contextWith } from '../node/support/context.js';

/**
 * Found by the simulator (seed 83): the response of the leader was lost, and the same node led again in the next term. The
 * caller waited until its deadline for a leader that knew nothing of the call.
 */
it('a follower resends an unanswered request when the same leader is re-elected in a new term', async () => {
  const calls = new Calls(clock);
  const replica = { id: 'b', leader: 'a', term: 1 };
  const terms: number[] = [];
  const leaderRpc = new LeaderRpc(
    contextWith({
      capabilities,
      replica,
      transport: { send: (_: string, { body }: { body: string }) => terms.push(JSON.parse(body).term) },
      calls,
      conditions: new Conditions(calls),
      methods: {},
      ids: new RequestIds(() => 0),
      options: { electionTimeoutMinMs: 100 },
    }),
  );
  const call = leaderRpc.call('removeNode', {}, { timeoutMs: 5_000, repeatable: true }).catch(() => {});
  await after(10);
  replica.term = 2;
  leaderRpc.leaderChanged();
  await after(500);
  expect(terms).toEqual([1, 2]);
  await after(5_000);
  await call;
});
