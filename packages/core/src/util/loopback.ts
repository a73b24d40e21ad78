import { isIP } from 'node:net';

interface Addressed {
  readonly address: string;
}

/** A transport on a wildcard address advertises loopback unless it was given an address to advertise. */
export function isLoopback({ address }: Addressed): boolean {
  return /^(127\.|::1$)/.test(address);
}

/** An IP address that is not loopback. A host name could be either. */
export function isRemote(place: Addressed): boolean {
  return isIP(place.address) !== 0 && !isLoopback(place);
}
