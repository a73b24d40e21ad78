import { type Consistency, RaftError, type ReadOptions } from '@raft/base';
import { leaderUrlOf } from '../leader-url.js';
import type { Middleware, RoutedNode } from '../middleware.js';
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

/** The weakest first. */
const strengths: readonly Consistency[] = ['local', 'bounded', 'linearizable'];
const defaultMaxStalenessMs = 5_000;

/** How fresh the state must be when the application reads it. `strong`, `boundedStaleness` and `weak` are aliases. */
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
  /** For `bounded`, unless the request has `X-Max-Staleness`: the maximum age of the state in milliseconds. Default 5,000. */
  readonly maxStalenessMs?: number;
  /**
   * The weakest level that is served: a request for less gets this one. With `bounded`, a request cannot raise
   * `maxStalenessMs` either. Default: none, so a request can choose any level.
   */
  readonly minimum?: ConsistencyLevel;
  /** How long a request waits for the state to be fresh enough. Default: the node's `readTimeoutMs`. */
  readonly timeoutMs?: number;
}

/**
 * Delays a request until this node's state meets `level`. A request can choose another level, down to `options.minimum`, with
 * `X-Consistency-Level` or `?consistency=`, and a staleness bound in milliseconds with `X-Max-Staleness`.
 *
 * @throws {RaftError} `RAFT_VALIDATION` for an unknown `minimum`
 */
export function consistency(
  node: RoutedNode,
  level: ConsistencyLevel = 'linearizable',
  options: ConsistencyOptions = {},
): Middleware {
  const minimum = levelOf(options.minimum ?? 'local');
  return async (request) => {
    try {
      await node.catchUp(readOptions(request, level, minimum, options));
      return undefined;
    } catch (error) {
      return problemResponse(error, { leader: node.leader, leaderUrl: leaderUrlOf(node) });
    }
  };
}

function levelOf(text: string): Consistency {
  const name = text.toLowerCase();
  if (Object.hasOwn(levels, name)) return levels[name]!;
  const known = Object.keys(levels).join(', ');
  throw new RaftError('RAFT_VALIDATION', `unknown consistency '${text}'; use one of ${known}`, { fatal: false });
}

function readOptions(
  request: Request,
  level: ConsistencyLevel,
  minimum: Consistency,
  { maxStalenessMs, timeoutMs }: ConsistencyOptions,
): ReadOptions {
  const requested = levelOf(
    request.headers.get('x-consistency-level') ?? new URL(request.url).searchParams.get('consistency') ?? level,
  );
  let bound = boundOf(request) ?? maxStalenessMs;
  if (minimum === 'bounded' && bound !== undefined) bound = Math.min(bound, maxStalenessMs ?? defaultMaxStalenessMs);
  return {
    consistency: strengths.indexOf(requested) < strengths.indexOf(minimum) ? minimum : requested,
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
