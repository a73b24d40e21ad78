import { RaftError } from '@raft/core';
import { expect } from 'vitest';

/** Decoding any bytes must return a value or throw `RAFT_CONNECTION_FAILED`. */
export function expectOrderly(decode: (bytes: Uint8Array) => unknown, bytes: Uint8Array): void {
  try {
    decode(bytes);
  } catch (error) {
    expect(error).toBeInstanceOf(RaftError);
    expect((error as RaftError).code).toBe('RAFT_CONNECTION_FAILED');
    expect((error as RaftError).fatal).toBe(false);
  }
}
