/** Members on different machines need a secret, so the measured ones have one, and pay for its encryption on loopback too. */
export const secret = 'the secret of every measured cluster';
