import { type ApplyResult, type Codec, RaftError, type RaftErrorCode, type RaftErrorJson } from '@raft/base';
import type { ResultLoss } from '@raft/base/internal';
import type { SessionRequest } from '../log/session-entry.js';
import { applyResultOf } from './result-text.js';
import type { Outcome } from './session.js';
import type { DeduplicationResult } from './session-table.js';

export interface CommandAttempt extends Pick<SessionRequest, 'id' | 'sequence'> {
  /** As far as the caller knows, an earlier attempt may have been applied. */
  readonly mayBeDone: boolean;
}

/** Returns the client's result, or throws its error. Every retry gets the same cached response, including index and term. */
export function responseOf<R>(decision: DeduplicationResult, attempt: CommandAttempt, codec: Codec<R>): ApplyResult<R> {
  if (decision.type !== 'done') throw refusalOf(decision.type, attempt);
  const { outcome } = decision;
  if (outcome.loss !== undefined) throw changedResult(outcome, outcome.loss, attempt);
  return resultOf(outcome, attempt, codec);
}

function changedResult({ index }: Outcome, loss: ResultLoss, { id, sequence }: CommandAttempt): RaftError {
  const path = `result${loss.path}`;
  const what = `the command was applied as entry ${index}, but ${path} is ${loss.what}, which JSON cannot represent`;
  const message = `${what}. Do not send the command again. Return JSON values, or set resultCodec`;
  const details = { session: id, sequence, index, path };
  return new RaftError('RAFT_INVALID_COMMAND', message, { details, indeterminate: true });
}

function refusalOf(type: Exclude<DeduplicationResult['type'], 'done'>, attempt: CommandAttempt): RaftError {
  const name = `session '${attempt.id}'`;
  const { mayBeDone } = attempt;
  const before = mayBeDone ? 'an earlier attempt may have been applied' : 'the command was not applied';
  switch (type) {
    case 'expired':
      return problem('RAFT_SESSION_EXPIRED', `${name} has expired: ${before}. Continue with a new session`, attempt);
    case 'resumed':
      return problem('RAFT_SESSION_CONFLICT', `${name} was resumed by another client: ${before}`, attempt);
    case 'mismatched': {
      const what = `sequence number ${attempt.sequence} of ${name} belongs to another command, and this one was not applied`;
      return problem('RAFT_SESSION_CONFLICT', `${what}. Give every command its own sequence number`, attempt, {
        indeterminate: false,
      });
    }
    case 'overtaken': {
      const what = `a later command of ${name} was applied before number ${attempt.sequence}, which is not applied out of order`;
      return problem(
        'RAFT_SESSION_CONFLICT',
        `${what}. Check the state, and send it again if it is still needed`,
        attempt,
      );
    }
    case 'forgotten': {
      const what = `sequence number ${attempt.sequence} of ${name} was already acknowledged by the client`;
      return problem(
        'RAFT_SESSION_CONFLICT',
        `${what}: its response is no longer cached, and the command is not applied`,
        attempt,
        { indeterminate: true },
      );
    }
    case 'opened':
    case 'full':
      return RaftError.internal(`a command returned '${type}'`);
  }
}

function resultOf<R>(outcome: Outcome, attempt: CommandAttempt, codec: Codec<R>): ApplyResult<R> {
  const { index, term, kind, data } = outcome;
  switch (kind) {
    case 'value':
      return applyResultOf(data, index, term, codec);
    case 'nothing':
      // The state machine returned `undefined`.
      return { value: undefined as R, index, term };
    case 'rejected':
      if (data !== '') throw RaftError.fromJSON(JSON.parse(data) as RaftErrorJson);
      throw problem('RAFT_COMMAND_REJECTED', 'the command was rejected; the reason is no longer cached', attempt, {
        indeterminate: false,
      });
    case 'unwritable': {
      const what = `the command was applied as entry ${index}, but the result codec cannot encode its result`;
      throw problem('RAFT_INVALID_COMMAND', `${what}. Return JSON values, or set resultCodec`, attempt, {
        indeterminate: true,
      });
    }
    case 'lost': {
      const what = `the command was applied as entry ${index}, but its result was lost`;
      throw problem('RAFT_SESSION_EXPIRED', `${what}. Do not retry it; check the state`, attempt, {
        indeterminate: true,
      });
    }
  }
}

function problem(
  code: RaftErrorCode,
  message: string,
  { id, sequence, mayBeDone }: CommandAttempt,
  { indeterminate = mayBeDone }: { readonly indeterminate?: boolean } = {},
): RaftError {
  return new RaftError(code, message, { details: { session: id, sequence }, indeterminate });
}
