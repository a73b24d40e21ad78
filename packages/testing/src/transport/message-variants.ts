import type { Message } from '@raft/core';
import { sampleMessages } from './messages.js';

const { appendRequest, appendResponse, callRequest, callResponse, formation } = sampleMessages;
const { proposeRequest, proposeResponse, snapshotRequest, snapshotResponse, voteRequest, voteResponse } =
  sampleMessages;

/** Messages whose numbers do not depend on each other. */
const unconstrained = Object.values(sampleMessages).filter(
  (message) => message !== appendRequest && message !== snapshotRequest,
);

function withNumbers<T extends object>(fields: T, numberAt: (position: number) => number): T {
  const numbers = Object.entries(fields).filter(
    ([key, value]) => typeof value === 'number' && !['stickinessMs', 'checksum'].includes(key),
  );
  return { ...fields, ...Object.fromEntries(numbers.map(([key], position) => [key, numberAt(position)])) };
}

/** Beyond 32 bits, and different for each field. */
const large = (position: number): number => Number.MAX_SAFE_INTEGER - 100 - position;

/** The values that an encoding tends to lose: zero, false, null, empty, large, and each case of an enumeration. */
export function messageVariants(): Message[] {
  const emptyAppend: Message = {
    type: 'appendRequest',
    term: 0,
    prevIndex: 0,
    prevTerm: 0,
    commit: 0,
    round: 0,
    blocks: [],
  };
  const members = [{ id: '007', address: 'localhost', port: 65_535, incarnation: '' }];
  const configuration = { members, voters: ['007'], oldVoters: null, learners: [] };
  const snapshot = { ...withNumbers(snapshotRequest.snapshot, large), configuration };
  // Not a Buffer, and only a part of its memory.
  const view = Uint8Array.of(1, 2, 0, 255, 10, 6).subarray(2, 5);
  return [
    ...[...unconstrained, emptyAppend].flatMap((message) => [
      withNumbers(message, () => 0),
      withNumbers(message, large),
    ]),
    { ...voteRequest, preVote: false },
    { ...voteRequest, transfer: false },
    { ...voteResponse, preVote: false },
    { ...voteResponse, granted: false },
    { ...appendResponse, accepted: false },
    { ...snapshotResponse, installed: false },
    { type: 'heartbeatRequest', term: 1, commit: 2, round: 3 },
    { ...sampleMessages.heartbeatResponse, stickinessMs: 0 },
    { ...withNumbers(snapshotRequest, large), snapshot, offset: 2 ** 40, data: view },
    { ...snapshotRequest, offset: 0, data: new Uint8Array(0) },
    { ...proposeRequest, commands: [] },
    { ...proposeRequest, commands: Array.from({ length: 1_100 }, () => ({ data: view, trace: '', session: false })) },
    { ...proposeResponse, error: '' },
    { ...callResponse, body: '', error: '' },
    // Long enough to be split inside a character.
    { ...callRequest, body: JSON.stringify('✓𝄞'.repeat(30_000)) },
    { ...formation, phase: 'query', state: 'fresh', proposal: null, peers: [] },
    { ...formation, phase: 'status', proposal: { id: 'p-2', members: [] } },
    { ...formation, phase: 'commit', state: 'formed' },
  ];
}
