/** The rules for the options that keep others off a transport's port. */

import { isLoopbackHost } from '@raft/base/helpers';
import { RaftError } from '@raft/core';
import type { Carrier } from './carrier.js';
import { isKeyed, type KeySettings, withoutLineEnds } from './keys.js';
import { verifiesDiallers } from './tls.js';

interface PortSettings extends KeySettings {
  readonly host: string;
  readonly allowUnauthenticated: boolean;
}

/** A shorter secret can be found by trying, from one recorded handshake. */
const minSecretLength = 16;
/** Each costs a dial to a peer that has none of them. */
const maxPreviousSecrets = 8;

const makeSecret = 'Make a secret with `openssl rand -base64 32`, and give the same one to all members';

const isSecret = (value: unknown): boolean => typeof value === 'string' && withoutLineEnds(value) !== '';

/** Each completes "the transport cannot use these options: …", and quotes no secret. */
export function protectionProblems(settings: PortSettings): string[] {
  const { clusterSecret, previousClusterSecrets: previous, allowUnauthenticated } = settings;
  if (clusterSecret !== undefined && !isSecret(clusterSecret)) {
    return ['an empty clusterSecret, or one that is not a string'];
  }
  if (!Array.isArray(previous) || previous.length > maxPreviousSecrets || ![...previous].every(isSecret)) {
    return [`previousClusterSecrets, which is not a list of up to ${maxPreviousSecrets} secrets`];
  }
  if (clusterSecret === undefined && previous.length > 0) return ['previousClusterSecrets without a clusterSecret'];
  if (typeof allowUnauthenticated !== 'boolean') return ['an allowUnauthenticated that is neither true nor false'];
  return isLoopbackHost(settings.host) ? [] : exposures(settings);
}

function exposures({ host, clusterSecret, tls, allowUnauthenticated }: PortSettings): string[] {
  // A secret would not help: whoever is on the way can end both TLS connections, and pass its proofs on.
  if (tls?.skipVerify && !allowUnauthenticated) {
    return [
      `skipVerify on host = ${host}, where anyone on the way could read the data: give the credentials a ca instead`,
    ];
  }
  if (clusterSecret === undefined) {
    if (allowUnauthenticated || verifiesDiallers(tls)) return [];
    const choices = "set clusterSecret, or mutual tls with a ca, or host: '127.0.0.1'";
    const rolling =
      'A running cluster also needs allowUnauthenticated until all have it: see docs/guides/security.md#add-a-secret';
    return [`host = ${host}, where anyone could act as a member: ${choices}.\n${makeSecret}. ${rolling}`];
  }
  if (withoutLineEnds(clusterSecret).length >= minSecretLength) return [];
  const rolling =
    'A running cluster also needs the old one in previousClusterSecrets until all have it: see docs/guides/security.md#change-the-secret';
  return [`a clusterSecret of fewer than ${minSecretLength} characters on host = ${host}.\n${makeSecret}. ${rolling}`];
}

/** Throws `RAFT_INVALID_CONFIG` if the secret would leave the traffic of `carrier` readable. */
export function requireEncryption(carrier: Carrier, settings: PortSettings): void {
  if (!isKeyed(settings) || carrier.encryptsWithKey === true) return;
  const next = 'Make its dial use the argument key, and set encryptsWithKey: see docs/guides/own-parts.md#a-transport';
  throw new RaftError('RAFT_INVALID_CONFIG', `the transport's carrier cannot encrypt with clusterSecret. ${next}`);
}
