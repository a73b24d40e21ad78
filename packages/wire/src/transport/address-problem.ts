import { isIPv6 } from 'node:net';
import { type AddressProblem, RaftError } from '@raft/core';
import type { Environment } from './environment.js';

/** The look-up of the name `host` has failed or is slow. */
export function nameProblem(host: string, { names }: Environment): AddressProblem | undefined {
  const message = names.problemOf(host);
  // Docker and Kubernetes remove the name of a container that has stopped.
  const nextStep = 'check DNS on this host, and that the names are right and their members are running';
  return message === undefined ? undefined : { message, nextStep };
}

/** `host` can only be reached over IPv6, on which this node does not listen. */
export function familyProblem(host: string, { names, settings }: Environment): AddressProblem | undefined {
  const addresses = names.addressesOf(host) ?? [host];
  if (settings.host !== '0.0.0.0' || !addresses.every(isIPv6)) return undefined;
  return {
    message: `${host} needs IPv6, but this node listens only on IPv4`,
    nextStep: "set bind_addr (the transport's host) to '::' on every member",
  };
}

/** Whether a connection was accepted, and then closed or answered in another protocol. `cause` is what ended it. */
export function isBrokenOff(cause: NodeJS.ErrnoException): boolean {
  if (cause instanceof RaftError) return cause.details.malformed === true;
  return /^(ECONNRESET|EPIPE|ERR_HTTP2_\w+|ERR_SSL_(WRONG_VERSION_NUMBER|PACKET_LENGTH_TOO_LONG))$/.test(
    cause.code ?? '',
  );
}

/** Whether this end has rejected a certificate, or the other end has sent a TLS alert. */
export function isTlsRejection({ code = '' }: NodeJS.ErrnoException): boolean {
  return /CERT|SIGNATURE|^INVALID_(CA|PURPOSE)$|^ERR_SSL_.*ALERT/.test(code);
}

const sameSettings =
  'check that all members are running, with the same transport.type, cluster secret and TLS settings';

/**
 * The port of the peer `id` accepts connections, but the handshake fails with `reason`. A peer that stops can break off
 * one handshake, so that counts only if the previous one `wasBrokenOff` too.
 */
export function handshakeProblem(id: string, reason: RaftError, wasBrokenOff: boolean): AddressProblem | undefined {
  if (reason.code === 'RAFT_UNAUTHENTICATED') {
    const message = `authentication with ${id} fails, so the cluster secrets may differ, or a certificate may be wrong`;
    return { message, nextStep: sameSettings };
  }
  if (reason.code === 'RAFT_UNSUPPORTED_VERSION') {
    const steps = 'back up, stop all members and clients, upgrade them, and start them';
    const nextStep = `${steps}: see docs/guides/upgrading.md#from-an-older-release`;
    return { message: `${id} runs a release that cannot work with this one`, nextStep };
  }
  if (reason.details.isBrokenOff !== true || !wasBrokenOff) return undefined;
  const message = `${id} breaks off the handshake, so it may have another transport or other TLS settings, or be down behind a proxy`;
  return { message, nextStep: sameSettings };
}
