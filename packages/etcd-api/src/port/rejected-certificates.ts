import type { Server, Socket } from 'node:net';
import type { TLSSocket } from 'node:tls';
import type { Logger } from '@raft/core';

/** Logs why TLS has not accepted a client's certificate. The client only sees that its connection is closed. */
export function logRejectedCertificates(server: Server, logger: Logger): void {
  // Node remembers an address once it has been read. A closed socket would no longer give it.
  server.on('connection', (socket: Socket) => void socket.remoteAddress);
  server.on('tlsClientError', (error: NodeJS.ErrnoException, socket: TLSSocket) => {
    const isMissing = error.code === 'ERR_SSL_PEER_DID_NOT_RETURN_A_CERTIFICATE';
    const reason = isMissing ? 'none was sent' : socket.authorizationError;
    if (!reason) return;
    // Node has no public name for the TCP socket below.
    const { remoteAddress: remote } = (socket as { readonly _parent?: Socket | null })._parent ?? socket;
    logger.warn(
      { remote },
      `the etcd API has rejected a client certificate (${reason}): see docs/guides/security.md#troubleshooting`,
    );
  });
}
