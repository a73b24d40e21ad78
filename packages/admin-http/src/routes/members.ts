import { RaftError } from '@raft/core';
import * as z from 'zod';
import { type Route, route } from '../route.js';

const nodeId = z.string().min(1).describe('The id of the member.');
const expected = z.number().int().min(0).optional();
const expectedIndex = expected.describe('Reject with 412 unless this is the index of the configuration in effect.');
const dryRun = z.boolean().optional().describe('Runs the checks on the leader, and changes nothing.');
const change = z.strictObject({ node_id: nodeId, expected_index: expectedIndex, dry_run: dryRun });
const address = z.string().min(1).describe('The advertised address of the member.');
const port = z.number().int().min(1).max(65_535);
const wait = z.boolean().optional().describe('Waits for an unreachable node until the timeout, instead of 5 seconds.');

const reachTimeoutMs = 5_000;

function guarded<L extends object>({ expected_index: index, dry_run: isDry }: z.output<typeof change>, limits: L): L {
  return { ...limits, ...(index !== undefined && { expectedIndex: index }), ...(isDry === true && { dryRun: true }) };
}

function reaching<L extends object>(body: z.output<typeof change> & { wait?: boolean | undefined }, limits: L): L {
  return { ...guarded(body, limits), reachTimeoutMs: body.wait === true ? Number.POSITIVE_INFINITY : reachTimeoutMs };
}

export const memberRoutes: readonly Route[] = [
  route({
    method: 'POST',
    path: '/nodes/add',
    aliases: ['/add-node'],
    role: 'admin',
    summary: 'Adds a member: it catches up as a learner, then becomes a voter.',
    status: 201,
    body: change.extend({
      address,
      port,
      learner: z.boolean().optional().describe('Stays a learner until it is promoted.'),
      wait,
    }),
    handle: ({ node, body, limits }) => {
      const { node_id: id, address, port, learner } = body;
      return node.addNode(id, address, port, { ...reaching(body, limits), ...(learner !== undefined && { learner }) });
    },
  }),
  route({
    method: 'POST',
    path: '/nodes/remove',
    aliases: ['/remove-node'],
    role: 'admin',
    summary: 'Removes a member. Does nothing if it is not a member.',
    body: change,
    handle: ({ node, body, limits }) => node.removeNode(body.node_id, guarded(body, limits)),
  }),
  route({
    method: 'POST',
    path: '/nodes/update',
    role: 'admin',
    summary: 'Changes the address of a member.',
    body: change.extend({ address, port }),
    handle: ({ node, body, limits }) => node.updateNode(body.node_id, body.address, body.port, guarded(body, limits)),
  }),
  route({
    method: 'POST',
    path: '/nodes/replace',
    role: 'admin',
    summary: 'Resets a member that has lost its disk. `pending` is true when it was reset and is not running yet.',
    body: change.extend({ address, port, wait }),
    handle: async ({ node, body, limits }) => {
      try {
        await node.replaceNode(body.node_id, body.address, body.port, reaching(body, limits));
        return { pending: false };
      } catch (error) {
        // The reset is committed before the leader waits for the node.
        const isLate = error instanceof RaftError && error.code === 'RAFT_CATCH_UP_TIMEOUT';
        if (isLate && error.details.reached === false) return { pending: true };
        throw error;
      }
    },
  }),
  route({
    method: 'POST',
    path: '/nodes/promote',
    role: 'admin',
    summary: 'Promotes a learner to voter.',
    body: change.extend({ wait }),
    handle: ({ node, body, limits }) => node.promoteNode(body.node_id, reaching(body, limits)),
  }),
  route({
    method: 'POST',
    path: '/nodes/demote',
    role: 'admin',
    summary: 'Demotes a voter to learner.',
    body: change,
    handle: ({ node, body, limits }) => node.demoteNode(body.node_id, guarded(body, limits)),
  }),
  route({
    method: 'POST',
    path: '/leadership/transfer',
    aliases: ['/transfer-leadership'],
    role: 'admin',
    summary: 'Transfers leadership to the given member, or the most up-to-date one; responds once it is the leader.',
    body: z.strictObject({ target_node_id: nodeId.optional() }),
    handle: ({ node, body, limits }) => node.transferLeadership(body.target_node_id, limits),
  }),
  route({
    method: 'POST',
    path: '/leadership/stepdown',
    role: 'admin',
    summary: 'Transfers leadership to the most up-to-date member.',
    body: z.strictObject({}),
    handle: ({ node, limits }) => node.transferLeadership(undefined, limits),
  }),
];
