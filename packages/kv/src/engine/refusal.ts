import type { Denial } from '../access/types.js';

export type Reason =
  | { readonly kind: Denial; readonly problem: string }
  /** `oldest` is the first revision from which nothing is missing. */
  | { readonly kind: 'compacted'; readonly revision: number; readonly oldest: number }
  | { readonly kind: 'futureRevision' | 'keyNotFound' | 'leaseExists' | 'resultTooLarge' }
  | { readonly kind: 'leaseNotFound'; readonly lease: string }
  | { readonly kind: 'notAnInteger'; readonly key: string }
  | { readonly kind: 'overflow'; readonly key: string; readonly by: number }
  | { readonly kind: 'limitExceeded'; readonly limit: 'maxKeysVisited' | 'maxBytesTouched'; readonly max: number }
  | { readonly kind: 'quotaExceeded'; readonly bytes: number; readonly quotaBytes: number };

/** Ends a program, which then has changed nothing. Each protocol has its own words for the reason. */
export class Refusal extends Error {
  constructor(readonly reason: Reason) {
    super(reason.kind);
  }
}
