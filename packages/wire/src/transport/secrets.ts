import type { Handshake } from '../handshake/handshake.js';
import { isProof, proofOf } from '../handshake/proof.js';
import type { ClusterKey } from './keys.js';

/** In a handshake, a feature of this form names a secret of the dialler. */
const featurePrefix = 'key:';

/** A member of 0.13.0 proves its secret with the line end that it was given. */
const lineEnds = ['', '\n', '\r\n'];

/** Chooses which of this node's secrets the two ends of a connection prove to each other. */
export class Secrets {
  /** By peer, the secret that it last proved to this node's dial. */
  private readonly proved = new Map<string, ClusterKey>();

  constructor(readonly keys: readonly ClusterKey[]) {}

  /** For this node's handshakes. */
  get features(): readonly string[] {
    return this.keys.map(featureOf);
  }

  /** The secret to prove to a dialler; undefined if the two have none in common. */
  sharedWith({ features, nodeId }: Handshake): ClusterKey | undefined {
    if (features.some((feature) => feature.startsWith(featurePrefix))) {
      return this.keys.find((key) => features.includes(featureOf(key)));
    }
    // A member of 0.13.0 names no secret. During a change, it most likely still has the previous one.
    const [current, previous] = this.keys;
    return this.proved.get(nodeId) ?? previous ?? current;
  }

  /** The secret that an acceptor's `proof` was made with; undefined if it is none of this node's. */
  provedBy(peerId: string, proof: Uint8Array, hello: Uint8Array, reply: Uint8Array): ClusterKey | undefined {
    const key = this.keys
      .flatMap((one) => lineEnds.map((end) => ({ ...one, secret: one.secret + end })))
      .find(({ secret }) => isProof(proof, proofOf(secret, 'acceptor', hello, reply)));
    if (key !== undefined) this.proved.set(peerId, key);
    return key;
  }

  forget(peerId: string): void {
    this.proved.delete(peerId);
  }
}

function featureOf({ id }: ClusterKey): string {
  return featurePrefix + id;
}
