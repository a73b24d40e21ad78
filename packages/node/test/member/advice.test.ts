import { RaftError } from '@raft/core';
import { expect, it } from 'vitest';
import { replaceAdvice } from '../../../core/src/util/advice.ts';
import { messageWithCommands, withCommands } from '../../src/member/advice.ts';
import { received, sendable } from '../../src/thread/protocol.ts';

it('the failure of a member of joinCluster advises commands, and keeps its code', () => {
  const { code, message } = received(
    sendable(new RaftError('RAFT_IDENTITY_CONFLICT', replaceAdvice('b')), messageWithCommands),
  );
  expect(code).toBe('RAFT_IDENTITY_CONFLICT');
  expect(message.match(/`.*?`|\w+\(/g)).toEqual([
    '`raft --dir DIR member replace b b HOST:PORT`',
    '`raft --dir DIR backup FILE --stale`',
    '`raft --dir DIR recover`',
  ]);
});

it("the words of the application's state machine stay as they are", () => {
  const failure = new RaftError('RAFT_STATE_MACHINE_FAILED', "graph.addNode('x') failed");
  expect(messageWithCommands(failure)).toBe(failure.message);
});

it('a member that waits to be added names the command that asks another member', () => {
  expect(withCommands('if this persists, see why() on b')).toBe('if this persists, see `raft --dir DIR why` on b');
});
