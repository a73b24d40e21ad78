import type { TLSSocket } from 'node:tls';
import type { Logger } from '@raft/core';

/** Logs why TLS has not accepted a client's certificate. The client may still have a token, so it is only told to authenticate. */
export function logRejectedCertificate(socket: TLSSocket, logger: Logger): void {
  const reason = socket.authorizationError;
  if (socket.authorized || !reason) return;
  // Node also gives a reason if there is no certificate.
  const { raw, subject } = socket.getPeerCertificate() ?? {};
  if (raw === undefined) return;
  logger.warn(
    { remote: socket.remoteAddress, name: String(subject?.CN ?? '').slice(0, 200) },
    `the admin API has rejected a client certificate (${reason}): see docs/guides/security.md#troubleshooting`,
  );
}
