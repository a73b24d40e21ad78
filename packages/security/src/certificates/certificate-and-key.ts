import type { TlsCredentials } from '@raft/core';

/** A certificate with its private key, both PEM. */
export type CertificateAndKey = Pick<TlsCredentials, 'cert' | 'key'>;
