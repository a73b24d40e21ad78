import { RaftError } from '@raft/base';

/** The caller's identifiers for a command, to find it on every node. */
export interface CommandContext {
  /** W3C `traceparent`, or empty. */
  readonly trace: string;
  /** The caller's request id, or empty. */
  readonly requestId: string;
}

const pattern = /^[\x21-\x7e]{0,126}$/;

/**
 * Encodes a trace context and a request id as a log entry's trace field. The request id, if there is one, follows after
 * a space.
 */
export function traceField(context?: Partial<CommandContext>): string {
  const trace = textOf('trace', context?.trace);
  const requestId = textOf('requestId', context?.requestId);
  if (trace === '' && requestId === '') return '';
  if (!pattern.test(trace)) throw fieldError('trace');
  if (!pattern.test(requestId)) throw fieldError('requestId');
  return requestId === '' ? trace : `${trace} ${requestId}`;
}

/**
 * Converts a trace or request id to a string. These values often come from headers, which can be null or arrays, and
 * anything but a string would fail later in the main loop.
 */
function textOf(name: string, value: unknown): string {
  try {
    return String(value ?? '');
  } catch {
    throw fieldError(name);
  }
}

export function readTraceField(field: string): CommandContext {
  const space = field.indexOf(' ');
  if (space === -1) return { trace: field, requestId: '' };
  return { trace: field.slice(0, space), requestId: field.slice(space + 1) };
}

function fieldError(name: string): RaftError {
  return new RaftError('RAFT_INVALID_COMMAND', `${name} must be at most 126 printable ASCII characters without spaces`);
}
