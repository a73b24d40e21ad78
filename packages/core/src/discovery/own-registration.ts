import { isIP } from 'node:net';
import type { DiscoveredNode } from '@raft/base';
import { isLoopback, isRemote } from '../util/loopback.js';

/**
 * Whether a registration is that of `self`, rather than of another process with the same id. A host name and an IP
 * address can be the same host, and a node on a wildcard address does not know its own, so only a definite difference
 * counts.
 */
export function isOwn(self: DiscoveredNode, { id, address, port }: DiscoveredNode): boolean {
  if (id !== self.id || port !== self.port) return false;
  // A node on a wildcard address advertises loopback, and learns its real address from this registration.
  if (isLoopback(self) && isRemote({ address })) return false;
  const isKnown = isIP(self.address) !== 0 && !['0.0.0.0', '::'].includes(self.address);
  return address === self.address || !isKnown || isIP(address) !== isIP(self.address);
}
