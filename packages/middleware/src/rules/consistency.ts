import { type Consistency, RaftError, type ReadOptions } from '@raft/core';
import { leaderUrlOf } from '../leader-url.js';
import type { ConsensusNode, Middleware } from '../middleware.js';
import { problemResponse } from '../problem.js';

const levels: Readonly<Record<string, Consistency>> = {
  linearizable: 'linearizable',
  strong: 'linearizable',
  bounded: 'bounded',
  'bounded-staleness': 'bounded',
  eventual: 'local',
  weak: 'local',
  local: 'local',
};

/** How fresh the state is that the application looks at. `strong`, `boundedStaleness` and `weak` are other names. */
export const ConsistencyLevel = Object.freeze({
  linearizable: 'linearizable',
  strong: 'strong',
  bounded: 'bounded',
  boundedStaleness: 'bounded-staleness',
  eventual: 'eventual',
  weak: 'weak',
  local: 'local',
} as const);
export type ConsistencyLevel = (typeof ConsistencyLevel)[keyof typeof ConsistencyLevel];

export interface ConsistencyOptions {
  /** For `bounded`, when the request does not say: how many milliseconds old the state may be. Default 5,000. */
  readonly maxStalenessMs?: number;
  /** How long a request waits for the state to be fresh enough. Default: the node's `readTimeoutMs`. */
  readonly timeoutMs?: number;
}

/**
 * Waits until this node's state is as fresh as `level` asks, before the application looks at it. A request can ask for
 * another level, by `X-Consistency-Level` or `?consistency=`, and with `X-Max-Staleness` for a bound in milliseconds,
 * measured against the leader.
 */
export function consistency(
  node: ConsensusNode,
  level: ConsistencyLevel = 'linearizable',
  options: ConsistencyOptions = {},
): Middleware {
  return async (request) => {
    try {
      await node.catchUp(wanted(request, level, options));
      return undefined;
    } catch (error) {
      return problemResponse(error, { leader: node.leader, leaderUrl: leaderUrlOf(node) });
    }
  };
}

function wanted(
  request: Request,
  level: ConsistencyLevel,
  { maxStalenessMs, timeoutMs }: ConsistencyOptions,
): ReadOptions {
  const asked =
    request.headers.get('x-consistency-level') ?? new URL(request.url).searchParams.get('consistency') ?? level;
  const chosen = Object.hasOwn(levels, asked) ? levels[asked] : undefined;
  if (chosen === undefined) {
    const known = Object.keys(levels).join(', ');
    throw new RaftError('RAFT_VALIDATION', `consistency '${asked}' is not known; ask for one of ${known}`, {
      fatal: false,
    });
  }
  const bound = boundOf(request) ?? maxStalenessMs;
  return {
    consistency: chosen,
    signal: request.signal,
    ...(bound !== undefined && { maxStalenessMs: bound }),
    ...(timeoutMs !== undefined && { timeoutMs }),
  };
}

function boundOf(request: Request): number | undefined {
  const text = request.headers.get('x-max-staleness');
  if (text === null) return undefined;
  const bound = Number(text);
  if (text.trim() !== '' && Number.isFinite(bound) && bound >= 0) return bound;
  throw new RaftError('RAFT_VALIDATION', `X-Max-Staleness '${text}' must be a number of milliseconds, 0 or more`, {
    fatal: false,
  });
}
