import { type Handshake, keyFeaturePrefix } from '../handshake/handshake.js';
import { isProof, proofOf } from '../handshake/proof.js';
import type { ClusterKey } from './keys.js';

/** Chooses which of this node's secrets the two ends of a connection prove to each other. */
export class Secrets {
  constructor(readonly keys: readonly ClusterKey[]) {}

  /** For this node's handshakes. */
  get features(): readonly string[] {
    return this.keys.map(featureOf);
  }

  /** The secret to prove to a dialler; undefined if the two have none in common. */
  sharedWith({ features }: Handshake): ClusterKey | undefined {
    return this.keys.find((key) => features.includes(featureOf(key)));
  }

  /** The secret that an acceptor's `proof` was made with; undefined if it is none of this node's. */
  provedBy(proof: Uint8Array, hello: Uint8Array, reply: Uint8Array): ClusterKey | undefined {
    return this.keys.find(({ secret }) => isProof(proof, proofOf(secret, 'acceptor', hello, reply)));
  }
}

function featureOf({ id }: ClusterKey): string {
  return keyFeaturePrefix + id;
}
