import type { AddressInfo } from 'node:net';
import { connect, createServer, type PeerCertificate } from 'node:tls';
import type { TlsCredentials } from '@raft/core';

/** The certificate that each end received. */
export interface Handshake {
  readonly client: PeerCertificate;
  readonly server: PeerCertificate;
}

/** Performs a mutual TLS handshake, in which the client expects `servername`. */
export async function handshake(
  server: TlsCredentials,
  client: Partial<TlsCredentials>,
  servername: string,
): Promise<Handshake> {
  const listener = createServer({ ...server, requestCert: true, rejectUnauthorized: true });
  try {
    return await new Promise((resolve, reject) => {
      listener.once('tlsClientError', reject);
      listener.listen(0, '127.0.0.1', () => {
        const { port } = listener.address() as AddressInfo;
        const socket = connect({ host: '127.0.0.1', port, ca: server.ca, ...client, servername });
        socket.once('error', reject);
        listener.once('secureConnection', (accepted) => {
          // The client's check may finish later, so wait until it has read a byte.
          accepted.once('error', reject).end('.');
          socket.once('data', () => {
            resolve({ client: accepted.getPeerCertificate(), server: socket.getPeerCertificate() });
            socket.destroy();
          });
        });
      });
    });
  } finally {
    listener.close();
  }
}
