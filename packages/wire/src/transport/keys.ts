/** TLS 1.3 with a pre-shared key from the cluster secret: encryption and integrity without certificates. */
import { hkdfSync } from 'node:crypto';
import type { ConnectionOptions, TlsOptions } from 'node:tls';
import type { TlsOptions as CertificateOptions } from '@raft/core';

/** The settings of a transport that decide its keys. */
export interface KeySettings {
  readonly clusterSecret?: string | undefined;
  readonly previousClusterSecrets: readonly string[];
  readonly tls?: CertificateOptions;
}

/** One secret, and what is derived from it. */
export interface ClusterKey {
  readonly secret: string;
  /** Names the secret on the wire, so that the other end can choose among its own. */
  readonly id: string;
  readonly psk: Buffer;
}

/**
 * Leaves nothing to the defaults of the process, which an application may have narrowed for the servers that it calls.
 * Node's pre-shared keys work only with SHA-256.
 */
const policy = {
  minVersion: 'TLSv1.3',
  maxVersion: 'TLSv1.3',
  ciphers: 'TLS_AES_128_GCM_SHA256',
  ecdhCurve: 'auto',
} as const;

/** The current secret first, then the previous ones. Empty without a secret. */
export function keysOf({ clusterSecret, previousClusterSecrets }: KeySettings): readonly ClusterKey[] {
  if (clusterSecret === undefined) return [];
  return [clusterSecret, ...previousClusterSecrets].map(withoutLineEnds).map((secret) => ({
    secret,
    id: derive(secret, 'raft key id', 9).toString('base64url'),
    psk: derive(secret, 'raft members', 32),
  }));
}

/** One member may have read its secret from a file, with the line end, and another from a variable. */
export function withoutLineEnds(secret: string): string {
  return secret.replace(/[\r\n]+$/, '');
}

/** Whether the secret encrypts. With certificates, it only authenticates. */
export function isKeyed({ clusterSecret, tls }: KeySettings): boolean {
  return clusterSecret !== undefined && tls === undefined;
}

export function keyedServerOptions(keys: readonly ClusterKey[]): TlsOptions {
  return { ...policy, pskCallback: (_socket, identity) => keys.find(({ id }) => id === identity)?.psk ?? null };
}

/** @param onOffered called when the TLS handshake begins, which is after the socket has connected */
export function keyedClientOptions({ id, psk }: ClusterKey, onOffered: () => void): ConnectionOptions {
  return {
    ...policy,
    // A server may ignore the key and send a certificate instead, so none is trusted, whatever the environment says.
    ca: [],
    rejectUnauthorized: true,
    checkServerIdentity: () => new Error('the peer has a certificate, and not the cluster secret'),
    pskCallback: () => {
      onOffered();
      return { identity: id, psk };
    },
  };
}

function derive(secret: string, purpose: string, bytes: number): Buffer {
  return Buffer.from(hkdfSync('sha256', secret, '', purpose, bytes));
}
