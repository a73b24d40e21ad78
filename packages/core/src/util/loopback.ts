import { isIP } from 'node:net';

interface Addressed {
  readonly address: string;
}

/** Whether the address is a loopback IP. A transport that listens on a wildcard advertises one by default. */
export function isLoopback({ address }: Addressed): boolean {
  return /^(127\.|::1$)/.test(address);
}

export function isLocal(place: Addressed): boolean {
  return isLoopback(place) || place.address === 'localhost';
}

/** An IP address that is not loopback. A host name could be either. */
export function isRemote(place: Addressed): boolean {
  return isIP(place.address) !== 0 && !isLoopback(place);
}
