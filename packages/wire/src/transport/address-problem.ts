import { isIPv6 } from 'node:net';
import type { AddressProblem } from '@raft/core';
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
