import fc from 'fast-check';
import { describe, it } from 'vitest';
import { rounds } from '../../../tooling/vitest/rounds.ts';
import { decodeHandshake, decodeHandshakeReply, decodeMessage, encodeMessage } from '../src/index.js';
import { anyMessage } from './arbitraries.js';
import { expectOrderly } from './hostile-setup.js';

const decoders = { decodeMessage, decodeHandshake, decodeHandshakeReply };

describe('hostile bytes', () => {
  it.each(Object.entries(decoders))('%s throws only RAFT_CONNECTION_FAILED on random bytes', (_name, decode) => {
    fc.assert(
      fc.property(fc.uint8Array({ maxLength: 400 }), (bytes) => expectOrderly(decode, bytes)),
      { numRuns: rounds(2000) },
    );
  });

  it('a message with changed bytes decodes to another message or throws RAFT_CONNECTION_FAILED', () => {
    const change = fc.record({ at: fc.nat(), to: fc.nat(255) });
    fc.assert(
      fc.property(anyMessage, fc.array(change, { minLength: 1, maxLength: 5 }), (message, changes) => {
        const bytes = Buffer.from(encodeMessage(message));
        for (const { at, to } of changes) bytes[at % bytes.length] = to;
        expectOrderly(decodeMessage, bytes);
      }),
      { numRuns: rounds(3000) },
    );
  });
});
