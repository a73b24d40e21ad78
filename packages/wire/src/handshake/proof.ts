import { createHmac, randomBytes, timingSafeEqual } from 'node:crypto';

/** The two ends of a connection. Each proof includes its role, which prevents reflection attacks. */
export type Prover = 'dialler' | 'acceptor';

const nonceBytes = 32;
/** Shorter nonces could repeat. */
const minNonceBytes = 16;

/** Random bytes for one handshake, so that a proof cannot be replayed on another connection. */
export function newNonce(): Uint8Array {
  return randomBytes(nonceBytes);
}

export function isNonce(nonce: Uint8Array): boolean {
  return nonce.length >= minNonceBytes;
}

/**
 * Proves that `prover` knows the cluster secret without revealing it: an HMAC-SHA256 over both handshakes as sent. The
 * proof is thus bound to the cluster, both node ids, both nonces and all negotiated values.
 * @param hello the bytes of the dialler's `Handshake`
 * @param reply the bytes of the acceptor's `HandshakeReply`
 */
export function proofOf(secret: string, prover: Prover, hello: Uint8Array, reply: Uint8Array): Buffer {
  const helloLength = Buffer.alloc(4);
  helloLength.writeUInt32LE(hello.length);
  return createHmac('sha256', secret)
    .update(`raft ${prover}\0`)
    .update(helloLength)
    .update(hello)
    .update(reply)
    .digest();
}

/** Compares a proof with the expected one in constant time. */
export function isProof(proof: Uint8Array, expected: Uint8Array): boolean {
  return proof.length === expected.length && timingSafeEqual(proof, expected);
}
