import * as z from 'zod';
import { expectedLeader, methodRoute } from '../method-route.js';
import { operationRoute, type Route } from '../route.js';

export const memberRoutes: readonly Route[] = [
  methodRoute('addNode', {
    aliases: ['/add-node'],
    summary: 'Adds a member: it catches up as a learner, then becomes a voter if `autopilot.max_voters` allows.',
    status: 201,
  }),
  methodRoute('removeNode', {
    aliases: ['/remove-node'],
    summary: 'Removes a member. Does nothing if it is not a member.',
  }),
  methodRoute('updateNode', { summary: 'Changes the address of a member.' }),
  methodRoute('replaceNode', {
    summary: 'Resets a member that has lost its disk. `pending` is true when it was reset and is not running yet.',
    respond: async (result) => ({ pending: Object(await result).pending === true }),
  }),
  methodRoute('promoteNode', { summary: 'Promotes a learner to voter.' }),
  methodRoute('demoteNode', { summary: 'Demotes a voter to learner.' }),
  methodRoute('transferLeadership', {
    aliases: ['/transfer-leadership'],
    summary: 'Transfers leadership to the given member, or the most up-to-date one; responds once it is the leader.',
  }),
  // Any member accepts any route, and `node.stepDown()` would fail on a follower.
  operationRoute('POST /leadership/stepdown', {
    summary: 'Transfers leadership to the most up-to-date member.',
    body: z.strictObject({ expected_leader: expectedLeader }),
    handle: ({ node, body: { expected_leader: leader }, limits }) =>
      node.transferLeadership(undefined, { ...limits, ...(leader !== undefined && { expectedLeader: leader }) }),
  }),
];
