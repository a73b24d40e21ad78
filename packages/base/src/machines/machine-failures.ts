import { CommandRejected, RaftError } from '../contracts/errors.js';
import { exact, findJsonLoss } from '../json/changed-by-json.js';

/**
 * The `name` and `code` of what a state machine has thrown, for the details of an error. For a `CommandRejected`
 * without its own name or code, those of its `cause` are used.
 */
export function nameAndCodeOf(thrown: unknown): { readonly name?: string; readonly code?: string | number } {
  const ownOf = ({ name, code }: Record<string, unknown>) => ({
    ...(typeof name === 'string' && name !== 'CommandRejected' && { name }),
    ...((typeof code === 'string' || typeof code === 'number') && { code }),
  });
  try {
    const own = ownOf(Object(thrown));
    return thrown instanceof CommandRejected && Object.keys(own).length === 0 ? ownOf(Object(thrown.cause)) : own;
  } catch {
    // A getter that throws must not stop the node.
    return {};
  }
}

/**
 * What a server or client reports for a failed `read` or `watch` of a node. The node's own errors are `RaftError`s, so
 * anything else but the reason of the caller's `signal` was thrown by the state machine.
 */
export function queryFailure(thrown: unknown, signal?: AbortSignal): unknown {
  if (thrown instanceof RaftError || (signal?.aborted === true && thrown === signal.reason)) return thrown;
  const { message } = RaftError.from(thrown);
  const details = { reason: thrown instanceof CommandRejected ? thrown.reason : message, ...nameAndCodeOf(thrown) };
  return withJsonReason(new RaftError('RAFT_COMMAND_REJECTED', message, { cause: thrown, details }));
}

/**
 * The error as it may be sent as JSON. The properties of its `reason` that would arrive as something else are left out, and
 * `details.omitted` names the first. The others stay, because callers decide by them.
 */
export function withJsonReason(error: RaftError): RaftError {
  const { reason } = error.details;
  const omitted = quotesApplication(error) ? problemOf(reason) : undefined;
  if (omitted === undefined) return error;
  const { code, message, cause, retryable, indeterminate } = error;
  const details = { ...error.details, reason: jsonPropertiesOf(reason), omitted };
  return new RaftError(code, message, { cause, details, retryable, indeterminate });
}

/**
 * Whether the error is about an application's command or query. Its message then has the application's own words or
 * names, and must not be reworded for operators.
 */
export function quotesApplication({ code }: RaftError): boolean {
  return code === 'RAFT_COMMAND_REJECTED' || code === 'RAFT_INVALID_COMMAND';
}

function problemOf(reason: unknown): string | undefined {
  try {
    const loss = reason === undefined ? null : findJsonLoss(reason, { ...exact, ancestors: new Set() });
    if (loss !== null) return `reason${loss.path} is ${loss.what}, which JSON cannot represent`;
    JSON.stringify(reason);
    return undefined;
  } catch {
    return 'reason cannot be written as JSON';
  }
}

function jsonPropertiesOf(reason: unknown): object | undefined {
  try {
    if (Object.prototype.toString.call(reason) !== '[object Object]') return undefined;
    const kept = Object.entries(reason as object).filter(([, value]) => problemOf(value) === undefined);
    return kept.length === 0 ? undefined : JSON.parse(JSON.stringify(Object.fromEntries(kept)));
  } catch {
    // A getter that throws must not stop the node.
    return undefined;
  }
}
