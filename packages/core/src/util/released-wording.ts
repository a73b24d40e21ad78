/**
 * A transport gives only a text for a loss, and part of it comes from the peer, so these words are an interface.
 * `tooling/test/matched-sentences.test.ts` names the producer of each.
 */

/** The id of the node that has answered in place of the dialled one, if a transport's `reason` for a loss names it. */
export function otherNodeIn(reason: string): string | undefined {
  const match = /: ([\w.-]+) is at this address|(?:two nodes claim to be|listens at that address:) ([\w.-]+)/.exec(
    reason,
  );
  return match?.[1] ?? match?.[2];
}

/** Whether a built-in transport's `reason` for a loss says that the peer has another cluster id. */
export function saysOtherCluster(reason: string): boolean {
  return /is in cluster |cluster \S+ is at this address|belongs to another cluster/.test(reason);
}
