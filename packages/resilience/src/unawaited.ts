import { isPromise } from 'node:util/types';
import { RaftError } from '@raft/base';

/** Nothing waits for a listener, so the rejection of an `async` one would end the process. It becomes a warning. */
export function unawaited(listener: string, result: unknown): void {
  if (!isPromise(result)) return;
  result.catch((error: unknown) =>
    process.emitWarning(`${listener} has failed: ${RaftError.from(error).message}`, 'RaftListenerWarning'),
  );
}
