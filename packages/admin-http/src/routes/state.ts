import { z } from 'zod';
import { byteStream } from '../http/byte-stream.js';
import { duration } from '../http/durations.js';
import { type Route, route } from '../route.js';

export const stateRoutes: readonly Route[] = [
  ...(['write', 'admin'] as const).map((role) =>
    route({
      method: 'GET',
      path: `/access/${role}`,
      role,
      summary: `Succeeds for a caller with the role ${role}, and does nothing: for dry runs.`,
      handle: () => ({ role }),
    }),
  ),
  route({
    method: 'GET',
    path: '/backup',
    role: 'admin',
    summary: 'The replicated state as a checksummed stream, for `raft restore`.',
    handle: ({ node, limits }) => byteStream(node.backup(limits)),
  }),
  route({
    method: 'POST',
    path: '/apply',
    role: 'write',
    summary: 'Applies a command through the leader, from any node; responds once it is applied on this node.',
    body: z
      .strictObject({
        type: z.string().describe('The type of the command.'),
        payload: z.unknown().optional().describe('The payload of the command.'),
        session: z
          .string()
          .optional()
          .describe('With `sequence`: a command retried with the same sequence number is applied once.'),
        sequence: z.number().int().min(1).optional().describe('1, 2, 3, … within the session.'),
      })
      .refine(({ session, sequence }) => (session === undefined) === (sequence === undefined), {
        message: 'session and sequence go together',
        path: ['session'],
      }),
    handle: ({ node, body, limits }) => {
      const { type, payload, session: id, sequence } = body;
      const session = id === undefined || sequence === undefined ? {} : { session: { id, sequence } };
      return node.apply({ type, payload } as never, { ...limits, ...session });
    },
  }),
  route({
    method: 'POST',
    path: '/barrier',
    role: 'write',
    summary:
      'Writes an empty entry; responds once it and all earlier entries are applied on this node. Changes no state.',
    body: z.strictObject({}),
    handle: async ({ node, limits }) => ({ index: await node.barrier(limits) }),
  }),
  route({
    method: 'POST',
    path: '/read',
    role: 'read',
    summary: 'Queries the state machine.',
    body: z.strictObject({
      query: z.unknown().optional(),
      consistency: z.enum(['linearizable', 'lease', 'bounded', 'local']).optional(),
      max_staleness: z
        .union([z.number().min(0), duration])
        .optional()
        .describe('For `bounded`: the maximum staleness of the result.'),
    }),
    handle: ({ node, body, limits }) => {
      const { query, consistency, max_staleness: maxStalenessMs } = body;
      const bounds = { ...(consistency && { consistency }), ...(maxStalenessMs !== undefined && { maxStalenessMs }) };
      return node.read(query as never, { ...limits, ...bounds });
    },
  }),
  route({
    method: 'POST',
    path: '/snapshot',
    role: 'admin',
    summary: 'Takes a snapshot on this node, and compacts its log.',
    body: z.strictObject({}),
    handle: ({ node, limits }) => node.snapshot(limits),
  }),
];
