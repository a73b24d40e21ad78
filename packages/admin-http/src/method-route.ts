/** Derives the HTTP form of an operation from its row in `adminOperations`. */
import { adminOperations, callMethod, knownOptions, type MethodName } from '@raft/base/client-protocol';
import * as z from 'zod';
import { type Route, route } from './route.js';

const nodeId = z.string().min(1).describe('The id of the member.');
export const expectedLeader = nodeId.optional().describe('Reject with 412 unless this member is the leader.');
const index = z.number().int().min(0).optional();

/** Every field that a body can have. A route takes those of its operation's arguments and options. */
const fields = {
  node_id: nodeId,
  target_node_id: nodeId.optional(),
  expected_index: index.describe('Reject with 412 unless this is the index of the configuration in effect.'),
  expected_leader: expectedLeader,
  dry_run: z.boolean().optional().describe('Runs the checks on the leader, and changes nothing.'),
  address: z.string().min(1).describe('The advertised address of the member.'),
  port: z.number().int().min(1).max(65_535),
  learner: z.boolean().optional().describe('Stays a learner until it is promoted.'),
  wait: z.boolean().optional().describe('Waits for an unreachable node until the timeout, instead of 5 seconds.'),
};

/** The field that sets each option. HTTP has none for `metadata`. */
const fieldOfOption: Readonly<Record<string, string>> = {
  expectedIndex: 'expected_index',
  expectedLeader: 'expected_leader',
  dryRun: 'dry_run',
  learner: 'learner',
  reachTimeoutMs: 'wait',
};

interface HttpForm extends Pick<Route, 'summary' | 'aliases' | 'status'> {
  /** Turns the outcome of the method into the response. Default: the result is the response. */
  respond?(result: Promise<unknown>): Promise<unknown>;
}

/** A route whose body holds the arguments and options of the node's method. */
export function methodRoute(name: MethodName, { respond = (result) => result, ...form }: HttpForm): Route {
  const { route: routeName, args = [], options = {}, ...access } = adminOperations[name];
  const taken = [...args, ...Object.keys(options).map((option) => fieldOfOption[option])];
  return route(routeName, {
    ...access,
    ...form,
    body: z.strictObject(Object.fromEntries(Object.entries(fields).filter(([field]) => taken.includes(field)))),
    handle({ node, body, limits }) {
      const { expected_index: expectedIndex, dry_run: dryRun, learner, wait } = body;
      const given = {
        expectedIndex,
        expectedLeader: body.expected_leader,
        dryRun,
        learner,
        reachTimeoutMs: wait ? Number.POSITIVE_INFINITY : 5_000,
      };
      const values = args.map((field) => body[field]);
      return respond(callMethod(node, name, values, { ...limits, ...knownOptions(name, given) }));
    },
  });
}
