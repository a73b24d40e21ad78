/**
 * The messages of this package that other code recognizes by their words. Releases mix in a cluster, so
 * those words are an interface: see `tooling/test/matched-sentences.test.ts`.
 */

/** Why a handshake is rejected. From these words, a bootstrap learns which node and which cluster is at an address. */
export const mismatch = {
  otherNode: (id: string): string => `${id} is at this address`,
  sameId: (id: string): string => `two nodes claim to be ${id}`,
  otherCluster: (clusterId: string): string => `cluster ${clusterId} is at this address`,
  memberOfOtherCluster: (id: string, clusterId: string): string => `${id} is in cluster ${clusterId}`,
};
