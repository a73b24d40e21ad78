import { constants, X509Certificate } from 'node:crypto';
import nodeTls, {
  type ConnectionOptions,
  createSecureContext,
  type PeerCertificate,
  type SecureContextOptions,
  type TlsOptions as ServerTlsOptions,
  TLSSocket,
} from 'node:tls';
import { RaftError, type TlsCredentials, type TlsOptions, type TlsSource } from '@raft/core';
import { anyNode } from '../handshake/handshake.js';
import { idIn, isNamed } from './peer-names.js';

/** The current credentials. */
export function currentCredentials({ credentials }: TlsOptions): TlsCredentials {
  return isSource(credentials) ? credentials.current : credentials;
}

/** Calls `listener` after the credentials change. Returns an unsubscribe function. */
export function onCredentialsChange({ credentials }: TlsOptions, listener: () => void): () => void {
  return isSource(credentials) ? credentials.onChange(listener) : () => {};
}

/**
 * TLS context options for both ends, from the current credentials. Throws `RAFT_INVALID_CONFIG` if the certificate or
 * key is unusable.
 */
export function secureContextOptions(tls: TlsOptions): SecureContextOptions {
  const { cert, key, ca } = currentCredentials(tls);
  // Node's `--tls-min-v1.3` raises the default. No flag lowers it.
  const { minVersion = nodeTls.DEFAULT_MIN_VERSION === 'TLSv1.3' ? 'TLSv1.3' : 'TLSv1.2', ciphers } = tls;
  const options: SecureContextOptions = {
    cert,
    key,
    minVersion,
    // The default of the process may be below `minVersion`, or below that of a peer.
    maxVersion: 'TLSv1.3',
    ...(ca !== undefined && { ca }),
    ...(ciphers !== undefined && { ciphers }),
  };
  try {
    createSecureContext(options);
  } catch (cause) {
    const message = `the TLS credentials cannot be used: ${(cause as Error).message}; check certificate, key and ciphers`;
    throw new RaftError('RAFT_INVALID_CONFIG', message, { cause });
  }
  return options;
}

/** The context options to set on a server whenever its certificate changes. */
export function acceptorContextOptions(tls: TlsOptions): SecureContextOptions {
  // No session resumption: a resumed session would skip the certificate check. A renegotiation could swap the certificate.
  const secureOptions = constants.SSL_OP_NO_TICKET | constants.SSL_OP_NO_RENEGOTIATION;
  return { ...secureContextOptions(tls), secureOptions };
}

/** Whether every dialler needs a certificate from an authority that the user has chosen. Anyone can get one from a public authority. */
export function verifiesDiallers(tls: TlsOptions | undefined): boolean {
  if (!tls?.credentials || tls.mutual === false || tls.skipVerify) return false;
  return Boolean(currentCredentials(tls).ca);
}

/** Server options. With `mutual`, a client needs a certificate signed by the CA. */
export function serverOptions(tls: TlsOptions, handshakeTimeout: number): ServerTlsOptions {
  const { mutual = true, skipVerify = false } = tls;
  return {
    ...acceptorContextOptions(tls),
    requestCert: mutual,
    rejectUnauthorized: mutual && !skipVerify,
    handshakeTimeout,
  };
}

/** Client options for dialling `peerId`. The server's certificate must name that id, unless any node will do. */
export function clientOptions(tls: TlsOptions, peerId: string): ConnectionOptions {
  return {
    ...secureContextOptions(tls),
    rejectUnauthorized: !tls.skipVerify,
    checkServerIdentity: (_host, certificate) =>
      peerId === anyNode ? undefined : wrongName(certificate, peerId, tls.peerNames),
  };
}

/**
 * Call it right after the handshake, at both ends. The socket is destroyed if the peer's certificate is revoked or loses its authority,
 * now or later. Returns false if that was now. Expiry ends nothing: members' certificates tend to expire together, which would stop
 * the cluster.
 */
export function guardPeer(socket: TLSSocket, { credentials, skipVerify }: TlsOptions): boolean {
  if (skipVerify || !isSource(credentials)) return true;
  if (credentials.guardConnection?.(socket, { outlivesExpiry: true }) !== false) return true;
  // An accepted socket has no listener for errors yet.
  socket.on('error', () => {});
  socket.destroy(
    new Error(`the peer's certificate is no longer valid (${socket.authorizationError}): it needs a new one`),
  );
  return false;
}

/**
 * The error for a certificate that belongs to another node than `peerId`; undefined when it is the right one.
 * @internal
 */
export function wrongName(
  certificate: PeerCertificate,
  peerId: string,
  peerNames?: readonly string[],
): Error | undefined {
  const parsed = new X509Certificate(certificate.raw);
  if (isNamed(parsed, peerId, peerNames)) return undefined;
  const id = idIn(parsed, peerNames);
  const found = id === undefined ? '' : `: ${id} is at this address`;
  const message = `the peer's certificate is not valid for node ${peerId}${found}`;
  return new RaftError('RAFT_IDENTITY_CONFLICT', message, { details: { otherNodeId: id } });
}

/** The OIDs of the extended key usages (RFC 5280). */
const usages = { serverAuth: '1.3.6.1.5.5.7.3.1', clientAuth: '1.3.6.1.5.5.7.3.2' } as const;

/**
 * Whether the remote certificate is valid for `nodeId`. Nodes both dial and accept, so a client-only certificate
 * belongs to a person or a program, whatever its name.
 */
export function vouchesFor(socket: object, nodeId: string, tls: TlsOptions | undefined): boolean {
  if (tls === undefined || tls.skipVerify || tls.mutual === false) return true;
  const certificate = socket instanceof TLSSocket ? peerCertificateOf(socket) : undefined;
  return (
    certificate !== undefined && allowsUsage(certificate, 'serverAuth') && isNamed(certificate, nodeId, tls.peerNames)
  );
}

/** Parsed once, because each unary call of gRPC asks again. */
const peerCertificates = new WeakMap<TLSSocket, X509Certificate>();

function peerCertificateOf(socket: TLSSocket): X509Certificate | undefined {
  if (socket.destroyed) return undefined;
  if (!peerCertificates.has(socket)) {
    // `getPeerX509Certificate` never frees the intermediates.
    const raw = socket.getPeerCertificate()?.raw;
    if (raw !== undefined) peerCertificates.set(socket, new X509Certificate(raw));
  }
  return peerCertificates.get(socket);
}

/** A certificate without extended key usage is valid for all purposes. */
export function allowsUsage(
  { keyUsage }: { readonly keyUsage: readonly string[] | undefined },
  usage: keyof typeof usages,
): boolean {
  return keyUsage === undefined || keyUsage.includes(usages[usage]);
}

function isSource(credentials: TlsCredentials | TlsSource): credentials is TlsSource {
  return 'current' in credentials;
}
