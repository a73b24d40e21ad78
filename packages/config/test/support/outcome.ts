import { RaftError } from '@raft/core';

/** The error code of a call, or `done`. */
export async function outcomeOf(call: Promise<unknown>): Promise<string> {
  try {
    await call;
    return 'done';
  } catch (error) {
    return error instanceof RaftError ? error.code : String(error);
  }
}
