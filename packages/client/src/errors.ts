import { RaftError } from '@raft/core';
import { invalidArgument } from '@raft/core/internal';

export function closedError(): RaftError {
  return new RaftError('RAFT_STOPPED', 'the client is closed; connect or join again for a new one');
}

export function checkIndex(name: string, index: number | undefined): void {
  if (index === undefined || (Number.isSafeInteger(index) && index >= 0)) return;
  throw invalidArgument(`${name} ${index} must be the index of an entry, an integer`);
}

/** The error for a message that exceeds the node's frame limit. */
export function tooLarge(bytes: number, maxFrameBytes: number): RaftError {
  const next = 'split it up, or raise the size limit of request bodies of the admin API';
  const message = `the call takes ${bytes} bytes, and the node accepts ${maxFrameBytes}; ${next}`;
  return new RaftError('RAFT_COMMAND_TOO_LARGE', message, { details: { bytes, maxCommandBytes: maxFrameBytes } });
}
