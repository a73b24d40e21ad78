import { RaftError } from '@raft/core';
import { errorText } from './errors.js';

/** Passes errors to `onError`, or else emits warnings, but not the same one twice in a row. The result never throws. */
export function reporterOf<J extends { readonly id: string }>(
  queue: string,
  onError?: (error: unknown, job?: J) => unknown,
): (error: unknown, job?: J) => void {
  let lastWarning = '';
  const warn = (error: unknown, job?: J): void => {
    const isOurs = error instanceof RaftError;
    const namesJob = isOurs && job !== undefined && error.details.id === job.id;
    const text = errorText(isOurs && (job === undefined || namesJob) ? error.message : error);
    const warning = namesJob ? text.replace(`job ${job.id}`, '') : text;
    if (warning === lastWarning) return;
    lastWarning = warning;
    const what = job === undefined ? 'the worker' : `job ${job.id}`;
    process.emitWarning(namesJob ? text : `${what} of the queue '${queue}' failed: ${text}`, {
      type: 'RaftQueueWarning',
    });
  };
  return (error, job) => void (async () => (onError ?? warn)(error, job))().catch((thrown) => warn(thrown, job));
}
