import type { CallOptions, CallRequest, CallResponse, Sender } from '@raft/base';
import { LeadershipLostError, RaftError, type RaftErrorJson, StaleTermError, TimeoutError } from '@raft/base';
import { shown } from '@raft/base/internal';
import { notLeader, removedSender } from '../loop/error-factories.js';
import type { LeaderArguments, LeaderMethod, LeaderResult } from '../loop/peer-methods.js';
import { requestBody } from '../loop/peer-rpc.js';
import { Call } from '../loop/pending-calls.js';
import type { ContextWith } from '../shared/shared-parts.js';

/** The methods that the leader runs for any member, by name. Arguments and results are JSON. */
export type LeaderHandlers = Readonly<Record<string, (args: unknown, timeoutMs: number) => Promise<unknown>>>;

/** Bytes reserved in a request message for the fields other than its JSON body. */
const callOverheadBytes = 1_024;

interface RequestBody {
  readonly args: unknown;
  readonly timeoutMs: number;
  /** The requester's term. A request from an older term was meant for an earlier leadership. */
  readonly term: number;
}

/** Messages to the leader were lost, possibly including the request or its response. */
class NoResponse extends Error {}

class LeaderCall extends Call<unknown> {
  isAsked = false;
  /** True once messages to the leader were lost. The attempt is then abandoned unless its response arrives soon. */
  isDoubtful = false;

  constructor(
    readonly leader: string,
    /** The leader's term. A re-elected leader does not remember earlier requests. */
    readonly term: number,
    private readonly method: string,
    readonly repeatable: boolean,
    resolve: (value: unknown) => void,
    reject: (error: unknown) => void,
  ) {
    super(resolve, reject);
  }

  /** A graceful stop waits only for a barrier, which commits quickly. Other methods wait for members or elections. */
  override get isNear(): boolean {
    return this.method === 'barrier';
  }

  override timeoutError(): RaftError {
    const message = `the leader ${this.leader} did not respond to '${this.method}' in time; the request may still take effect`;
    return new TimeoutError(message, { indeterminate: true });
  }

  override stopError(why: RaftError): RaftError {
    const message = `${why.message}; '${this.method}' may still take effect`;
    return new RaftError(why.code, message, { cause: why, indeterminate: true });
  }

  override abortError(reason: unknown): unknown {
    if (!this.isAsked) return reason;
    const message = `'${this.method}' was aborted after it was sent to the leader; it may still take effect`;
    return new TimeoutError(message, { indeterminate: true, cause: reason });
  }
}

/** Which leaders a call may be sent to. */
export interface Routing {
  /** The method is idempotent, so it is retried even if a lost leader may have run it already. */
  readonly repeatable: boolean;
  /**
   * The call is sent to no other member. That one runs it only while it is the leader, so the check is atomic, and
   * needs no support from the leader's release.
   */
  readonly expectedLeader?: string | undefined;
}

/** The state of one call across its attempts. */
interface Attempts {
  readonly method: string;
  readonly repeatable: boolean;
  readonly deadline: number;
  readonly options: CallOptions | undefined;
  /**
   * True once an earlier attempt may have taken effect on a leader. A later timeout is then reported as an unknown
   * outcome.
   */
  mayBeDone: boolean;
}

export interface LeaderRpcParts extends ContextWith<'calls' | 'conditions' | 'capabilities' | 'ids'> {
  readonly methods: LeaderHandlers;
}

/** Runs a method on the leader, locally or remotely, and follows leader changes. */
export class LeaderRpc {
  private readonly asked = new Map<number, LeaderCall>();

  constructor(private readonly parts: LeaderRpcParts) {}

  /** Runs `method` on the current leader, and resolves with its result. */
  async call<M extends LeaderMethod>(
    method: M,
    args: LeaderArguments<M>,
    { timeoutMs, repeatable, expectedLeader }: Routing & { readonly timeoutMs: number },
    options?: CallOptions,
  ): Promise<LeaderResult<M>> {
    const { replica, clock } = this.parts;
    const attempts: Attempts = { method, repeatable, deadline: clock.now() + timeoutMs, options, mayBeDone: false };
    for (;;) {
      const remaining = Math.max(1, attempts.deadline - clock.now());
      const leader = await this.leader(remaining, options).catch((error: unknown) => giveUp(attempts, error));
      if (expectedLeader !== undefined && leader !== expectedLeader)
        giveUp(attempts, otherLeader(expectedLeader, leader));
      const { term } = replica;
      try {
        return (await this.ask(attempts, leader, args, remaining)) as LeaderResult<M>;
      } catch (error) {
        if (error instanceof NoResponse) attempts.mayBeDone = true;
        else await this.untilNext(attempts, leader, term, error);
      }
    }
  }

  /** Resolves when the call should be retried after `error`; otherwise rejects with the error for the caller. */
  private async untilNext(attempts: Attempts, leader: string, term: number, error: unknown): Promise<void> {
    const { repeatable, deadline, options, mayBeDone } = attempts;
    const left = deadline - this.parts.clock.now();
    attempts.mayBeDone ||= error instanceof RaftError && error.indeterminate;
    const again =
      left <= 0
        ? Promise.reject(error)
        : mayBeDone && isChangeInProgress(error)
          ? this.pause(left, options, error)
          : this.mayRepeat(error, repeatable)
            ? this.laterLeader(leader, term, left, options, error)
            : null;
    if (again !== null) await again.catch((late: unknown) => giveUp(attempts, late));
    else throw mayBeDone && saysNothing(error) ? uncertain(attempts.method, error) : error;
  }

  /** Serves a peer's request. */
  serve(from: Sender, { id, method, body }: CallRequest): void {
    const { transport, replica, methods } = this.parts;
    const answer = (result: string, error: string): void =>
      transport.send(from.id, { type: 'callResponse', id, body: result, error });
    const run = Object.hasOwn(methods, method) ? methods[method]! : undefined;
    if (replica.leadership === null) return answer('', JSON.stringify(notLeader(replica)));
    if (run === undefined) {
      const error = new RaftError(
        'RAFT_UNSUPPORTED_VERSION',
        `the leader ${replica.id} does not support the request '${method}': upgrade it`,
      );
      return answer('', JSON.stringify(error));
    }
    const { args, timeoutMs, term } = JSON.parse(body) as RequestBody;
    if (replica.wasRemoved(from.id) && !isOwnRemoval(from.id, method, args)) {
      return answer('', JSON.stringify(removedSender(from.id)));
    }
    if (term < replica.term) {
      const error = new StaleTermError({ currentTerm: replica.term, receivedTerm: term });
      return answer('', JSON.stringify(error));
    }
    run(args, timeoutMs).then(
      (value) => answer(JSON.stringify(value ?? null), ''),
      (error: unknown) => answer('', JSON.stringify(RaftError.from(error))),
    );
  }

  answered(from: Sender, { id, body, error }: CallResponse): void {
    const call = this.asked.get(id);
    if (call === undefined || call.leader !== from.id) return;
    this.asked.delete(id);
    if (error === '') this.parts.calls.resolve(call, JSON.parse(body));
    else this.parts.calls.reject(call, RaftError.fromJSON(JSON.parse(error) as RaftErrorJson));
  }

  /**
   * Called when the leader changes. A former leader that is still alive responds to the requests that it has, so they
   * fail only after a grace period.
   */
  leaderChanged(): void {
    const lost = [...this.asked.values()];
    if (lost.length === 0) return;
    // A former leader has this long to respond.
    const graceMs = this.parts.options.electionTimeoutMinMs;
    this.parts.clock.setTimer(() => {
      const message = 'the leader was lost during the request, which may have taken effect';
      for (const call of lost) {
        const { leader, term } = this.parts.replica;
        if (call.leader === leader && call.term === term) continue;
        this.parts.calls.reject(call, new LeadershipLostError(message));
      }
    }, graceMs);
  }

  /** Messages to the peer were lost. Repeatable requests are retried unless their response arrives soon. */
  unreachable(peer: string): void {
    const isInDoubt = ({ leader, repeatable, isDoubtful }: LeaderCall): boolean =>
      leader === peer && repeatable && !isDoubtful;
    const doubtful = [...this.asked.values()].filter(isInDoubt);
    if (doubtful.length === 0) return;
    for (const call of doubtful) call.isDoubtful = true;
    this.parts.clock.setTimer(() => {
      for (const call of doubtful) this.parts.calls.reject(call, new NoResponse());
    }, this.parts.options.electionTimeoutMinMs);
  }

  /** One attempt, on this node or on a remote leader. */
  private ask(
    { method, repeatable, options }: Attempts,
    leader: string,
    args: unknown,
    timeoutMs: number,
  ): Promise<unknown> {
    const { replica, calls, methods, transport, ids } = this.parts;
    const { term } = replica;
    return new Promise((resolve, reject) => {
      // Give the leader a slightly shorter timeout than the caller's. Its error names the cause, while a local timeout
      // can only report a missing response.
      const itsTimeoutMs = Math.max(timeoutMs / 2, timeoutMs - this.parts.options.heartbeatIntervalMs);
      const request: RequestBody = { args, timeoutMs: itsTimeoutMs, term };
      const body = leader === replica.id ? null : requestBody(method, request);
      const call = new LeaderCall(leader, term, method, repeatable, resolve, reject);
      if (!calls.open(call, timeoutMs, options?.signal)) return;
      call.isAsked = true;
      if (body === null) {
        methods[method]!(args, itsTimeoutMs).then(
          (value) => calls.resolve(call, value),
          (error: unknown) => calls.reject(call, error),
        );
        return;
      }
      const { messageBytes, member } = this.parts.capabilities.limit;
      if (Buffer.byteLength(body) + callOverheadBytes > messageBytes) {
        const message = `the arguments of '${method}' exceed the ${messageBytes} bytes that ${member} accepts; nothing happened`;
        calls.reject(call, new RaftError('RAFT_COMMAND_TOO_LARGE', message));
        return;
      }
      for (const [id, { settled }] of this.asked) if (settled) this.asked.delete(id);
      const id = ids.next();
      this.asked.set(id, call);
      transport.send(leader, { type: 'callRequest', id, method, body });
    });
  }

  private mayRepeat(error: unknown, repeatable: boolean): boolean {
    if (!(error instanceof RaftError)) return false;
    if (error.code === 'RAFT_NOT_LEADER') return true;
    return repeatable && (error.code === 'RAFT_LEADERSHIP_LOST' || error.code === 'RAFT_STALE_TERM');
  }

  private async leader(timeoutMs: number, options?: CallOptions): Promise<string> {
    const { replica, conditions } = this.parts;
    const late = (): RaftError =>
      new RaftError('RAFT_ELECTION_TIMEOUT', 'no leader was elected before the deadline; see why() for the cause');
    await conditions.until(() => replica.leader !== null, late, timeoutMs, options);
    return replica.leader!;
  }

  private pause(timeoutMs: number, options: CallOptions | undefined, error: unknown): Promise<void> {
    const { clock, conditions, options: timing } = this.parts;
    const end = clock.now() + timing.heartbeatIntervalMs;
    return conditions.until(
      () => clock.now() >= end,
      () => RaftError.from(error),
      timeoutMs,
      options,
    );
  }

  /** Waits until this node knows of a leader other than `leader` in `term`. */
  private laterLeader(
    leader: string,
    term: number,
    timeoutMs: number,
    options: CallOptions | undefined,
    error: unknown,
  ): Promise<void> {
    const { replica, conditions } = this.parts;
    const isOther = (): boolean => replica.leader !== null && (replica.leader !== leader || replica.term !== term);
    return conditions.until(isOther, () => RaftError.from(error), timeoutMs, options);
  }
}

/** A member that leaves repeats its request until it has a response. */
function isOwnRemoval(sender: string, method: string, args: unknown): boolean {
  return (method === 'depart' || method === 'removeNode') && Object(args).id === sender;
}

/**
 * Whether the leader rejected the request because a membership change is in progress. On a retry, that may be the
 * change that the first attempt started.
 */
function isChangeInProgress(error: unknown): boolean {
  return error instanceof RaftError && error.code === 'RAFT_CONFIG_CHANGE_IN_PROGRESS';
}

/**
 * Fails a call that cannot be retried. If an attempt may have taken effect, the error says that the outcome is unknown.
 */
function giveUp({ method, mayBeDone }: Attempts, error: unknown): never {
  if (mayBeDone) throw uncertain(method, error);
  // Unlike a change of the cluster, a read or a barrier was not meant for any particular leader.
  if (method === 'barrier' && error instanceof StaleTermError) {
    const message = 'this node did not hear from the leader of the current term before the deadline; try again';
    throw new TimeoutError(message, { retryable: true, cause: error });
  }
  throw error;
}

const ofTheLastAttempt: ReadonlySet<string> = new Set([
  'RAFT_TIMEOUT',
  'RAFT_ELECTION_TIMEOUT',
  'RAFT_NOT_LEADER',
  'RAFT_NODE_REMOVED',
]);

/** Whether the error describes only the last attempt, and says nothing about earlier ones. */
function saysNothing(error: unknown): boolean {
  return error instanceof RaftError && ofTheLastAttempt.has(error.code);
}

function otherLeader(expected: string, actual: string): RaftError {
  const message = `the leader is ${actual}, not ${shown(expected)}, so nothing was changed: check whether the change is still needed`;
  return new RaftError('RAFT_CONFIG_MISMATCH', message, { details: { expectedLeader: expected, leader: actual } });
}

function uncertain(method: string, cause: unknown): RaftError {
  const message = `'${method}' was sent to a leader, and its outcome is unknown; check the state before you retry`;
  return new TimeoutError(message, { indeterminate: true, cause });
}
