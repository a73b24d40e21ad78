import { expect, it } from 'vitest';
import { LeaderService } from '../../../src/node/leadership/leader-service.js';
import { Conditions } from '../../../src/node/loop/conditions.js';
import { Calls } from '../../../src/node/loop/pending-calls.js';
import { clock } from '../support/clock.js';
import { contextWith } from '../support/context.js';

it('a pending barrier fails with RAFT_LEADERSHIP_LOST when the leader loses leadership, even if the same node is re-elected', async () => {
  const conditions = new Conditions(new Calls(clock));
  const propose = () => ({ accepted: true, firstIndex: 5, term: 1 });
  const replica = { leadership: {}, commit: 4, propose };
  const leaderService = new LeaderService(
    contextWith({ replica, conditions, driver: { time: () => ({ now: 0, wall: 0 }), wake: () => {} } }),
  );
  const barrier = leaderService.barrier(1_000);
  Object.assign(replica, { leadership: {}, commit: 6 });
  conditions.poll();
  await expect(barrier).rejects.toMatchObject({ code: 'RAFT_LEADERSHIP_LOST' });
});
