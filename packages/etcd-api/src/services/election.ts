import { type EtcdPair, textOfBytes } from '@raft/kv/etcd';
import type { Caller } from '../auth/caller.js';
import type { Body } from '../grpc/body.js';
import { GrpcError, Status } from '../grpc/status.js';
import { bufferOf, byteStringOf, leaseOf, numberOf, type Requests } from '../protocol/messages.js';
import { keyOf } from '../protocol/requests.js';
import { pairList } from '../protocol/responses.js';
import {
  asRecipeError,
  type Contender,
  contend,
  createdAt,
  follow,
  keysOf,
  oldestOf,
  pairOf,
  withdraw,
} from './contest.js';
import { type Context, type Methods, streamed, type UnaryMethod, unary, unaryBody } from './method.js';

const failure = (text: string): GrpcError => new GrpcError(Status.unknown, text);

export function electionMethods(context: Context): Methods {
  const { backend, messages } = context;
  const encodeWon = messages.encoder('CampaignResponse');
  const encodeLeader = messages.encoder('LeaderResponse');
  const leaderResponse = (pair: EtcdPair, revision: number): Body => ({
    parts: [encodeLeader({ header: backend.header(revision) }), pairList(2, [pair])],
    heldBytes: pair.key.length + pair.text.length,
  });
  /** `act` returns the revision. */
  const asLeader = (
    act: (caller: Caller, leader: Contender, request: Requests['ProclaimRequest']) => Promise<number>,
  ): UnaryMethod => {
    const run = async (request: Requests['ProclaimRequest'], caller: Caller): Promise<object> => {
      const { leader } = request;
      if (!leader) throw failure('"leader" field must be provided');
      const contender = { key: keyOf(leader), lease: leaseOf(leader.lease), created: numberOf(leader.rev) };
      return { header: backend.header(await act(caller, contender, request)) };
    };
    return unary(context, ['write', 'ProclaimRequest', 'HeaderResponse'], (one, { caller }) =>
      run(one, caller).catch(asRecipeError),
    );
  };
  return {
    'v3electionpb.Election/Campaign': {
      ...streamed(context, ['write', 'CampaignRequest'], async ({ name, lease, value }, call, caller) => {
        const wanted = { name: byteStringOf(name), lease: leaseOf(lease), text: textOfBytes(bufferOf(value)) };
        const won = await contend(caller, call, wanted).catch(asRecipeError);
        if (won === undefined) throw failure('election: not leader');
        const leader = { name, key: Buffer.from(won.key, 'latin1'), rev: won.created, lease: won.lease };
        call.finish({ parts: [encodeWon({ header: backend.header(won.revision), leader })] });
      }),
      type: 'unary',
    },
    'v3electionpb.Election/Proclaim': asLeader(async (caller, { key, lease, created }, { value }) => {
      const text = textOfBytes(bufferOf(value));
      // The key keeps its lease if the request names none. Otherwise the leadership would never expire.
      const success = [{ op: 'put', key, text, lease: lease || null, previous: false }] as const;
      // No key was created at revision 0, which stands for an absent one.
      const compare = [createdAt(key, created || -1)];
      const outcome = await caller.write({ op: 'txn', compare, success, failure: [] });
      if (outcome.op === 'txn' && !outcome.succeeded) throw failure('election: not leader');
      return outcome.revision;
    }),
    'v3electionpb.Election/Resign': asLeader(withdraw),
    'v3electionpb.Election/Leader': unaryBody(
      context,
      ['read', 'LeaderRequest'],
      async ({ name }, { account, caller }) => {
        const outcome = await caller.read(oldestOf(byteStringOf(name)), 'linearizable', account);
        const leader = pairOf(outcome);
        if (leader === undefined) throw failure('election: no leader');
        return leaderResponse(leader, outcome.revision);
      },
    ),
    'v3electionpb.Election/Observe': streamed(context, ['read', 'LeaderRequest'], async (request, call, caller) => {
      const name = byteStringOf(request.name);
      let announced: EtcdPair | undefined;
      const announce = (pair: EtcdPair, revision: number): void => {
        if (pair.key !== announced?.key || pair.modified !== announced.modified) {
          call.send(leaderResponse(pair, revision));
        }
        announced = pair;
      };
      for (let reader = caller; call.isOpen; reader = caller.established()) {
        const outcome = await reader.read(oldestOf(name), 'linearizable', call.account);
        const leader = pairOf(outcome);
        let key = leader?.key;
        if (leader !== undefined) announce(leader, outcome.revision);
        // Without a leader, the first key that is put is the next one.
        const watched = key === undefined ? keysOf(name) : { key, end: '' };
        await follow(caller, call, [watched], outcome.revision + 1, (event) => {
          key ??= event.key;
          if (event.key === key && event.pair !== null) announce(event.pair, event.revision);
          return event.key !== key || event.pair !== null;
        });
        await call.drained();
      }
    }),
  };
}
