import type { DiscoveredNode } from '@raft/base';
import type { Place } from '../../loop/peer-payloads.js';

const keyOf = ({ address, port }: Place): string => `${address} ${port}`;

/**
 * Corrects the node ids from a registry that can only guess them, as DNS does. A corrected id is no more trusted than a
 * listed one: it only says whom to dial, and the handshake checks it.
 */
export class GuessedIds {
  /** For each address, the id that the node there gave in its handshake. The oldest entry comes first. */
  private readonly stated = new Map<string, string>();

  /** Records the real id of the node at `place`. Returns whether it is new. */
  learn(place: Place, id: string): boolean {
    if (this.stated.get(keyOf(place)) === id) return false;
    this.stated.delete(keyOf(place));
    this.stated.set(keyOf(place), id);
    return true;
  }

  /**
   * The nodes under their real ids, as far as these are known. If two nodes have the same id, the one that comes later
   * in the result is the more recent.
   */
  correct(nodes: readonly DiscoveredNode[]): DiscoveredNode[] {
    const guessed = new Map(nodes.filter(({ isIdGuessed }) => isIdGuessed).map((node) => [keyOf(node), node]));
    for (const key of this.stated.keys()) if (!guessed.has(key)) this.stated.delete(key);
    return [
      ...nodes.filter((node) => node.isIdGuessed !== true || !this.stated.has(keyOf(node))),
      ...[...this.stated].map(([key, id]) => ({ ...guessed.get(key)!, id })),
    ];
  }
}
