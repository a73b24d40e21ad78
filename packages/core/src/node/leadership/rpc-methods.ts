import { RaftError } from '@raft/base';
import type { LeaderArguments, LeaderMethod, LeaderResult } from '../loop/peer-methods.js';
import type { Autopilot } from '../membership/autopilot.js';
import type { Departures } from '../membership/departures.js';
import type { Membership } from '../membership/membership.js';
import type { LeaderHandlers } from './leader-rpc.js';
import type { Transfers } from './transfer.js';

/** Whether the request, if it succeeds, ends the leadership of `leader`. */
export function deposes(leader: string, method: LeaderMethod, args: LeaderArguments<LeaderMethod>): boolean {
  if (method === 'removeNode' || method === 'demoteNode') return 'id' in args && args.id === leader;
  if (method === 'replaceNodes') return 'remove' in args && args.remove.includes(leader);
  return method === 'transferLeadership';
}

type Handler<M extends LeaderMethod> = (args: LeaderArguments<M>, timeoutMs: number) => Promise<LeaderResult<M>>;

/** The handlers that the leader runs for members' requests. */
export function leaderMethods(
  membership: Membership,
  autopilot: Pick<Autopilot, 'expedite'>,
  departures: Departures,
  transfers: Transfers,
  barrier: Handler<'barrier'>,
): LeaderHandlers {
  const methods: { readonly [M in LeaderMethod]: Handler<M> } = {
    addNode: ({ member, isRestored, ...options }, timeoutMs) => {
      if (isRestored === true) autopilot.expedite(member.id);
      return membership.add(member, timeoutMs, options);
    },
    addJoiner: (node, timeoutMs) => membership.join(node, timeoutMs),
    removeNode: ({ id, ...options }, timeoutMs) => membership.remove(id, timeoutMs, options),
    promoteNode: ({ id, ...options }, timeoutMs) => membership.promote(id, timeoutMs, options),
    demoteNode: ({ id, ...options }, timeoutMs) => membership.demote(id, timeoutMs, options),
    updateNode: ({ id, address, port, ...options }, timeoutMs) =>
      membership.update(id, address, port, timeoutMs, options),
    replaceNodes: ({ add, remove, ...options }, timeoutMs) => membership.replace(add, remove, timeoutMs, options),
    replaceNode: ({ id, address, port, ...options }, timeoutMs) =>
      membership.reset(
        id,
        { ...(address !== undefined && { address }), ...(port !== undefined && { port }) },
        timeoutMs,
        options,
      ),
    checkChange: async ({ method, args }, timeoutMs) => {
      if (!/Nodes?$/.test(method) || !Object.hasOwn(methods, method)) {
        throw new RaftError('RAFT_UNSUPPORTED_VERSION', `the leader cannot check '${method}'`);
      }
      // The cast is safe: the requester sends the arguments that belong to `method`.
      return methods[method]({ ...args, dryRun: true } as never, timeoutMs);
    },
    barrier,
    depart: (request, timeoutMs) => departures.handle(request, timeoutMs),
    transferLeadership: ({ target }, timeoutMs) => transfers.transfer(target, timeoutMs),
  };
  // Both sides take the types of one method from `LeaderMethods`; in between the arguments are JSON.
  return methods as unknown as LeaderHandlers;
}
