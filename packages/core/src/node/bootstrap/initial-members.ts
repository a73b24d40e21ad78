import type { PeerAddress } from '../../contracts/transport.js';
import { byId } from '../../log/configuration.js';

/**
 * Whom a node would found a cluster with: the peers that it was given, or else the lowest ids that are registered once
 * there are as many as expected. Whoever comes later joins.
 */
export function foundersOf(
  { peers, bootstrapExpect }: { readonly peers: readonly PeerAddress[]; readonly bootstrapExpect?: number },
  registered: () => readonly PeerAddress[],
): readonly PeerAddress[] {
  if (peers.length > 0 || bootstrapExpect === undefined) return peers;
  const nodes = registered();
  return nodes.length < bootstrapExpect ? [] : [...nodes].sort(byId).slice(0, bootstrapExpect);
}
