/**
 * The messages of this package that other code recognizes by their words, and the reverse. Releases mix in a cluster, so
 * those words are an interface: see `tooling/test/matched-sentences.test.ts`.
 */

/** Why a handshake is rejected. From these words, a bootstrap learns which node and which cluster is at an address. */
export const mismatch = {
  otherNode: (id: string): string => `${id} is at this address`,
  sameId: (id: string): string => `two nodes claim to be ${id}`,
  otherCluster: (clusterId: string): string => `cluster ${clusterId} is at this address`,
  memberOfOtherCluster: (id: string, clusterId: string): string => `${id} is in cluster ${clusterId}`,
};

/** Rewords a message or path of core's JSON codec, so that it is about `name`, such as a query, and not about a command. */
export function aboutValue(text: unknown, name: string): string {
  return String(text).replace('command', name);
}

/** Extends the advice of core's JSON codec, because a client needs the same codec as its node. */
export function withClientCodec(advice: string): string {
  return advice.replace('the node another codec', 'the node and the client another codec');
}
