import { RaftError } from '@raft/core';
import { expect, it } from 'vitest';
import { replaceAdvice } from '../../core/src/util/advice.ts';
import { withCommands } from '../src/member/advice.ts';
import { received, sendable } from '../src/thread/protocol.ts';

it('the failure of a member of joinCluster advises commands, and keeps its code', () => {
  const { code, message } = received(
    sendable(new RaftError('RAFT_IDENTITY_CONFLICT', replaceAdvice('b')), withCommands),
  );
  expect(code).toBe('RAFT_IDENTITY_CONFLICT');
  expect(message.match(/`.*?`|\w+\(/g)).toEqual([
    '`raft --dir DIR member replace b b HOST:PORT`',
    '`raft --dir DIR recover`',
  ]);
});
