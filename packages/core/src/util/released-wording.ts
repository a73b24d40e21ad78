/**
 * The places where this package recognizes a message by its words. Releases mix in a cluster, so those words are an
 * interface. `tooling/test/matched-sentences.test.ts` names the producer of each, and fails if a producer changes.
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

/** Cuts off the promise that a rejected command had no effect. It is untrue if an earlier attempt may still commit. */
export function withoutNothingHappened(message: string): string {
  return message.replace(/; nothing happened.*/, '');
}
