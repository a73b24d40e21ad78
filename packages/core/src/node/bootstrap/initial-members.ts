import type { PeerAddress } from '../../contracts/transport.js';
import { byId } from '../../log/configuration.js';

/**
 * The initial members: the configured peers, or else the lowest registered ids once `bootstrapExpect` nodes are
 * registered. Later nodes join.
 */
export function initialMembersOf(
  { peers, bootstrapExpect }: { readonly peers: readonly PeerAddress[]; readonly bootstrapExpect?: number },
  registered: () => readonly PeerAddress[],
): readonly PeerAddress[] {
  if (peers.length > 0 || bootstrapExpect === undefined) return peers;
  const nodes = registered();
  return nodes.length < bootstrapExpect ? [] : [...nodes].sort(byId).slice(0, bootstrapExpect);
}
