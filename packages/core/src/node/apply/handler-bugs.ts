import { CommandRejected } from '@raft/base';
import { machineRejections } from '@raft/base/internal';
import type { NodeOptions } from '../context/context.js';
import { describe, nameOf } from '../telemetry/machine-call.js';
import { LineLimit } from './line-limit.js';

/**
 * The errors that JavaScript and Node throw for a mistake in code. An application rejects a call with any other. They are
 * known by name, because a test runner may run the handler in another realm.
 */
const bugNames = new Set(['TypeError', 'RangeError', 'ReferenceError', 'SyntaxError', 'URIError', 'AssertionError']);

interface Bug {
  readonly name: string;
  readonly frames: readonly string[];
}

/** Logs where a command or query has failed by a bug. Its caller gets only the message, and may be another process. */
export class HandlerBugs {
  readonly #limit: LineLimit;

  constructor(private readonly options: Pick<NodeOptions, 'clock' | 'logger' | 'hooks'>) {
    this.#limit = new LineLimit(options.clock);
  }

  /** Takes whatever the state machine has thrown for `request`. `index` is the entry of a command. */
  report(thrown: unknown, kind: 'command' | 'query', request: unknown, index?: number): void {
    const bug = bugOf(thrown);
    if (bug === undefined) return;
    this.#limit.run((isLast) => {
      const { logger, hooks } = this.options;
      const call = { kind, ...nameOf(request, kind, hooks), ...(index !== undefined && { index }) };
      const omitted = isLast ? '. Further failures are not logged for a few seconds' : '';
      const next = "Its caller gets the error's message. Correct the code that the stack names";
      const stack = [bug.name, ...bug.frames].join('\n');
      logger.error({ ...call, stack }, `${describe(call)} failed with ${bug.name}. ${next}${omitted}`);
    });
  }
}

/** Leaves out the message, which can quote the payload, as that of `JSON.parse` or `BigInt` does. */
function bugOf(thrown: unknown): Bug | undefined {
  try {
    // Until every member is upgraded, a sound handler fails with a `TypeError`, because it gets no `tx`.
    if (thrown instanceof CommandRejected && Object(thrown.reason).code === machineRejections.notDeployed)
      return undefined;
    const { name, message, stack } = Object(thrown instanceof CommandRejected ? thrown.cause : thrown);
    if (!bugNames.has(name) || typeof stack !== 'string') return undefined;
    // A message of several lines can have some that look like frames.
    const lines = stack.split('\n').slice(String(message).split('\n').length);
    return { name, frames: lines.slice(lines.findLastIndex((line) => !line.startsWith('    at ')) + 1) };
  } catch {
    // A getter that throws must not stop the node.
    return undefined;
  }
}
