import type { PeerAddress } from '@raft/base';
import { byId } from '../../log/configuration.js';

/**
 * The initial members: the configured peers, or else the lowest registered ids once `bootstrapExpect` nodes are
 * registered. Later nodes join. Every initial member must respond, so those that are suspected to be down come last.
 */
export function initialMembersOf(
  { peers, bootstrapExpect }: { readonly peers: readonly PeerAddress[]; readonly bootstrapExpect?: number },
  registered: () => readonly PeerAddress[],
  isSuspected: (id: string) => boolean = () => false,
): readonly PeerAddress[] {
  if (peers.length > 0 || bootstrapExpect === undefined) return peers;
  const nodes = registered();
  if (nodes.length < bootstrapExpect) return [];
  const ranked = nodes.toSorted((a, b) => Number(isSuspected(a.id)) - Number(isSuspected(b.id)) || byId(a, b));
  return ranked.slice(0, bootstrapExpect).sort(byId);
}
