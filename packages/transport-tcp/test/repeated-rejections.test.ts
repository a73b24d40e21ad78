// @module-tag variant

import { createAuthority, issueCertificate } from '@raft/security';
import { expect, it } from 'vitest';
import { startNode } from './support/bench.js';
import { ManualClock } from './support/manual-clock.js';
import { RawSocket } from './support/raw-socket.js';

const credentials = await issueCertificate({ authority: await createAuthority(), nodeId: 'b' });

it.each([
  ['a handshake for the former node at its address', {}],
  ['a failed TLS handshake', { tls: { credentials } }],
])('a node does not log every repetition of %s', async (_, options) => {
  const { node, logger } = await startNode(options, { clock: new ManualClock() });
  for (let dial = 0; dial < 5; dial++) {
    const raw = await RawSocket.greet(node.transport.address(), { targetId: 'former' });
    await raw.isClosed();
  }
  expect(logger.lines.filter(({ message }) => message.includes('a connection was rejected'))).toHaveLength(1);
});
