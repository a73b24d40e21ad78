import { EventEmitter, once } from 'node:events';
import { connect } from 'node:net';
import { TLSSocket } from 'node:tls';
import { createAuthority, issueCertificate } from '@raft/security';
import { heartbeat, snapshotChunk } from '@raft/testing/transport';
import { expect, it, vi } from 'vitest';
import { startNode } from './support/bench.js';

it('a connection that closes before TLS begins is no warning, and one that closes during the handshake is', async () => {
  const credentials = await issueCertificate({ authority: await createAuthority({ keyBits: 2048 }), nodeId: 'node' });
  const { node, logger } = await startNode({ tls: { credentials } });
  // The last is the beginning of a TLS record.
  for (const bytes of [[], [], [22, 3, 1, 0, 200, 1]]) {
    const socket = connect(node.transport.address().port, '127.0.0.1', () => socket.end(Buffer.from(bytes)));
    await once(socket.resume(), 'close');
  }
  await expect.poll(() => logger.at('warn')).not.toEqual([]);
  await node.stop();
  expect(logger.at('warn')).toHaveLength(1);
});

it('small messages do not wait for the acknowledgement of earlier ones with TLS either', async () => {
  const authority = await createAuthority({ name: 'test', keyBits: 2048 });
  const [a, b] = await Promise.all(
    ['a', 'b'].map(async (nodeId) => {
      const credentials = await issueCertificate({ authority, nodeId });
      return startNode({ tls: { credentials } }, { nodeId });
    }),
  );
  const setNoDelay = vi.spyOn(TLSSocket.prototype, 'setNoDelay');
  a!.node.knows(b!.node);
  await a!.node.sendUntilReceived(b!.node, heartbeat(1));
  expect(setNoDelay).toHaveBeenCalledWith(true);
  setNoDelay.mockRestore();
});

it.each(['first', 'renewed'])(
  'a certificate that changes while a %s connection is dialled gets a new one',
  async (which) => {
    const authority = await createAuthority({ keyBits: 2048 });
    const [own, other] = await Promise.all(['a', 'b'].map((nodeId) => issueCertificate({ authority, nodeId })));
    const changes = new EventEmitter();
    const onChange = (listener) => {
      changes.on('change', listener);
      return () => changes.off('change', listener);
    };
    const { node: a, logger } = await startNode({ tls: { credentials: { current: own, onChange } } }, { nodeId: 'a' });
    const { node: b } = await startNode({ tls: { credentials: other } }, { nodeId: 'b' });
    a.knows(b);
    // The lane of snapshots is the one that is renewed at once.
    a.transport.send('b', snapshotChunk(1, 10));
    if (which === 'renewed') {
      await b.receives(1);
      changes.emit('change');
    }
    changes.emit('change');
    const renewals = () =>
      logger.lines.filter(({ message, fields }) => /renewed/.test(message) && fields.lane === 'snapshot');
    await expect.poll(renewals, { timeout: 20_000 }).toHaveLength(which === 'first' ? 1 : 2);
  },
);
