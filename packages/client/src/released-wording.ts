/**
 * What a member of 0.13.0 says only in words, and later ones say with a code. `tooling/test/matched-sentences.test.ts`
 * names the producer of each.
 */
import type { RaftErrorJson } from '@raft/base';

/** Whether a 404 of the admin API names the path at which clients should connect. */
export function namesClientPath({ details, detail }: RaftErrorJson & { readonly detail: string }): boolean {
  return details?.clientPath !== undefined || detail.includes('clients connect to');
}
