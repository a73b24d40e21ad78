import { RaftError } from '@raft/core';
import { expect } from 'vitest';
import { applyAt, cut, machineWith } from '../../../../tooling/vitest/kv-machine.ts';
import type { KvStateMachine } from '../../src/index.ts';

/** Several blocks, with keys and values that do not fit one byte each. */
export function someMachine(): KvStateMachine {
  const machine = machineWith(Array.from({ length: 3_000 }, (_, i) => `schlüssel/${i}/😀`));
  applyAt(machine, 2 ** 40 + 7, { type: 'set', key: 'late', value: 'x'.repeat(200_000) });
  applyAt(machine, 2 ** 40 + 8, { type: 'set', key: '語', value: { text: '語'.repeat(50_000) } });
  return machine;
}

export async function rejects(bytes: Uint8Array): Promise<void> {
  const machine = machineWith(['kept']);
  const before = await machine.stateHash();
  const error: unknown = await machine.restore(cut(bytes, [1_000])).then(
    () => undefined,
    (reason: unknown) => reason,
  );
  expect(error).toBeInstanceOf(RaftError);
  expect(error).toMatchObject({ code: 'RAFT_SNAPSHOT_FAILED', retryable: false });
  expect((error as RaftError).message).toMatch(/corrupt/);
  expect(await machine.stateHash()).toBe(before);
}
