import { isIP } from 'node:net';
import { checkServerIdentity, type PeerCertificate } from 'node:tls';

export interface Certificates {
  readonly rootCertificate?: Buffer;
  readonly privateKey?: Buffer;
  readonly certChain?: Buffer;
}

/** Of the copy of grpc-js that `etcd3` uses, which accepts no credentials of another copy. */
interface ChannelCredentials {
  readonly constructor: { createSsl(ca?: Buffer, key?: Buffer, cert?: Buffer, verify?: object): ChannelCredentials };
  _isSecure(): boolean;
}

/** One endpoint in the connection pool of `etcd3`, which has no options per endpoint. */
export interface PooledHost {
  readonly host: string;
  channelCredentials: ChannelCredentials;
  channelOptions: object;
}

/**
 * grpc-js always sends a TLS server name, and Node 26 rejects an IP address there (RFC 6066, section 3). So such an
 * endpoint gets a placeholder for a name, and its certificate is still checked against the address.
 */
export function verifyByAddress(
  pooled: PooledHost,
  { rootCertificate, privateKey, certChain }: Certificates = {},
): void {
  const address = URL.parse(`https://${pooled.host}`)?.hostname.replace(/^\[|\]$/g, '') ?? '';
  if (isIP(address) === 0 || !pooled.channelCredentials._isSecure()) return;
  pooled.channelOptions = { ...pooled.channelOptions, 'grpc.ssl_target_name_override': 'etcd.invalid' };
  pooled.channelCredentials = pooled.channelCredentials.constructor.createSsl(rootCertificate, privateKey, certChain, {
    checkServerIdentity: (_name: string, certificate: PeerCertificate) => checkServerIdentity(address, certificate),
  });
}
