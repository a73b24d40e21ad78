import { queryFailure } from '@raft/base/internal';
import * as z from 'zod';
import { byteStream } from '../http/byte-stream.js';
import { duration } from '../http/durations.js';
import { exchanges } from '../http/exchange.js';
import { methodRoute } from '../method-route.js';
import { operationRoute, type Route, route } from '../route.js';

const bytes = z.base64().transform((text) => Buffer.from(text, 'base64'));

const countOf = (...values: unknown[]): number => values.filter((value) => value !== undefined).length;

export const stateRoutes: readonly Route[] = [
  ...(['write', 'admin'] as const).map((role) =>
    route(`GET /access/${role}`, {
      role,
      allowsUsers: role === 'write',
      summary: `Succeeds for a caller with the role ${role}, and does nothing: for dry runs.`,
      handle: () => ({ role }),
    }),
  ),
  operationRoute('GET /backup', {
    summary: 'The replicated state as a checksummed stream, for `raft restore`.',
    query: z.strictObject({
      consistency: z
        .enum(['linearizable', 'local'])
        .default('linearizable')
        .describe('`local` needs no quorum: it is the state that this node has applied, which may be stale.'),
    }),
    handle: ({ node, query, limits }) => byteStream(node.backup({ ...limits, ...query })),
  }),
  route('POST /apply', {
    role: 'write',
    allowsUsers: true,
    summary: 'Applies a command through the leader, from any node; responds once it is applied on this node.',
    body: z
      .strictObject({
        command: z.unknown().optional().describe('The command: any JSON value.'),
        command_base64: bytes.optional().describe('The command as bytes, for a node whose commands are binary.'),
        type: z.string().optional().describe('With `payload`: short for the command `{ type, payload }`.'),
        payload: z.unknown().optional(),
        session: z
          .string()
          .optional()
          .describe('With `sequence`: a command retried with the same sequence number is applied once.'),
        sequence: z.number().int().min(1).optional().describe('1, 2, 3, … within the session.'),
      })
      .refine((body) => countOf(body.command, body.command_base64, body.type) === 1, {
        message: 'give exactly one of type, command and command_base64',
      })
      .refine(({ type, payload }) => payload === undefined || type !== undefined, { message: 'payload needs type' })
      .refine(({ session, sequence }) => (session === undefined) === (sequence === undefined), {
        message: 'session and sequence go together',
        path: ['session'],
      }),
    shorthand: 'command',
    handle: ({ calls, body, limits, pacer }) => {
      const { type, payload, session: id, sequence } = body;
      const session = id === undefined || sequence === undefined ? {} : { session: { id, sequence } };
      const command = type === undefined ? (body.command_base64 ?? body.command) : { type, payload };
      return pacer.start(() => calls.apply(command, { ...limits, ...session }));
    },
  }),
  operationRoute('POST /barrier', {
    summary:
      'Writes an empty entry; responds once it and all earlier entries are applied on this node. Changes no state.',
    body: z.strictObject({}),
    handle: async ({ node, limits }) => ({ index: await node.barrier(limits) }),
  }),
  route('POST /read', {
    role: 'read',
    allowsUsers: true,
    summary: 'Queries the state machine.',
    body: z
      .strictObject({
        query: z.unknown().optional().describe('The query: any JSON value.'),
        query_base64: bytes.optional().describe('The query as bytes.'),
        consistency: z
          .enum(
            ['linearizable', 'lease', 'bounded', 'local'],
            'must be linearizable, lease, bounded or local. Write linearizable for strong, and local for eventual',
          )
          .optional(),
        max_staleness: z
          .union([z.number().min(0), duration])
          .optional()
          .describe('For `bounded`: the maximum staleness of the result.'),
      })
      .refine((body) => countOf(body.query, body.query_base64) <= 1, {
        message: 'give query or query_base64, not both',
      }),
    shorthand: 'query',
    handle: ({ calls, body, limits, request }) => {
      const gate = exchanges.get(request)?.gate;
      const { query, consistency, max_staleness: maxStalenessMs } = body;
      const bounds = { ...(consistency && { consistency }), ...(maxStalenessMs !== undefined && { maxStalenessMs }) };
      return calls
        .read(body.query_base64 ?? query, { ...limits, ...bounds, ...(gate && { gate }) })
        .catch((error: unknown) => Promise.reject(queryFailure(error, limits.signal)));
    },
  }),
  methodRoute('snapshot', { summary: 'Takes a snapshot on this node, and compacts its log.' }),
];
