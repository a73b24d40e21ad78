import { RaftError } from '../../contracts/errors.js';
import type { NewMember } from '../membership/changes.js';
import type { DepartureRequest, Departures } from '../membership/departures.js';
import type { Membership } from '../membership/membership.js';
import type { LeaderMethods } from './leader-rpc.js';
import type { Transfers } from './transfer.js';

/** The arguments of each method, as sent. */
export interface LeaderArguments {
  readonly addNode: { readonly member: NewMember; readonly expectedIndex?: number };
  readonly removeNode: { readonly id: string; readonly expectedIndex?: number };
  readonly promoteNode: { readonly id: string; readonly expectedIndex?: number };
  readonly demoteNode: { readonly id: string; readonly expectedIndex?: number };
  readonly updateNode: {
    readonly id: string;
    readonly address: string;
    readonly port?: number;
    readonly expectedIndex?: number;
  };
  readonly replaceNodes: {
    readonly add: readonly NewMember[];
    readonly remove: readonly string[];
    readonly expectedIndex?: number;
  };
  readonly replaceNode: { readonly id: string; readonly address?: string; readonly port?: number };
  /** A dry run is a separate method, because a leader of the first release would ignore a flag and make the change. */
  readonly checkChange: { readonly method: MembershipMethod; readonly args: object };
  /**
   * `keepsDigests` makes every member keep its state digests at this entry, for comparison. Leaders of releases up to
   * 0.3.0 ignore it.
   */
  readonly barrier: { readonly keepsDigests?: boolean };
  /** Leaders of releases up to 0.7.0 reject it. */
  readonly depart: DepartureRequest;
  readonly transferLeadership: { readonly target: string | null };
}

export type MembershipMethod = `${'add' | 'remove' | 'promote' | 'demote' | 'update' | 'replace'}Node` | 'replaceNodes';
export type LeaderMethod = keyof LeaderArguments;

/** Whether the request, if it succeeds, ends the leadership of `leader`. */
export function deposes(leader: string, method: LeaderMethod, args: LeaderArguments[LeaderMethod]): boolean {
  if (method === 'removeNode' || method === 'demoteNode') return 'id' in args && args.id === leader;
  if (method === 'replaceNodes') return 'remove' in args && args.remove.includes(leader);
  return method === 'transferLeadership';
}

type Handler<M extends LeaderMethod> = (args: LeaderArguments[M], timeoutMs: number) => Promise<unknown>;

/** The handlers that the leader runs for members' requests. */
export function leaderMethods(
  membership: Membership,
  departures: Departures,
  transfers: Transfers,
  barrier: Handler<'barrier'>,
): LeaderMethods {
  const methods: { readonly [M in LeaderMethod]: Handler<M> } = {
    addNode: ({ member, ...options }, timeoutMs) => membership.add(member, timeoutMs, options),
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
  // Both sides take the types of one method from `LeaderArguments`; in between the arguments are JSON.
  return methods as unknown as LeaderMethods;
}
