import type { IncomingMessage } from 'node:http';
import type { PeerCertificate, TLSSocket } from 'node:tls';
import type { AccessRequest } from '@raft/base';

/** The client of a request. */
export interface Caller {
  /** The IP address. */
  readonly address: string;
  /** The client's certificate, once TLS has verified it. */
  readonly certificate?: Pick<PeerCertificate, 'subject'>;
}

export function callerOf({ socket }: IncomingMessage): Caller {
  const address = socket.remoteAddress ?? 'unknown';
  const secure = socket as TLSSocket;
  return secure.authorized === true ? { address, certificate: secure.getPeerCertificate() } : { address };
}

/** The token of a request: `Authorization: Bearer …`, or `X-API-Key`. */
function tokenOf(headers: Headers): string | undefined {
  const bearer = /^Bearer +(\S+) *$/i.exec(headers.get('authorization') ?? '')?.[1];
  return bearer ?? headers.get('x-api-key') ?? undefined;
}

export function credentialsOf(
  headers: Headers,
  caller: Caller,
): Pick<AccessRequest, 'token' | 'address' | 'certificate'> {
  return { token: tokenOf(headers), address: caller.address, certificate: caller.certificate };
}

/** Wall-clock milliseconds at which the client certificate expires; infinite if it is not the credential. */
export function validUntilOf(
  { token, certificate }: Pick<AccessRequest, 'token' | 'certificate'>,
  { socket }: IncomingMessage,
): number {
  const isCertified = token === undefined && certificate !== undefined;
  return isCertified ? Date.parse((socket as TLSSocket).getPeerCertificate().valid_to) : Infinity;
}
