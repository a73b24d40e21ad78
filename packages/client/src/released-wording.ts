/**
 * The places where this package recognizes a message by its words. Releases mix in a cluster, so those words are an
 * interface. `tooling/test/matched-sentences.test.ts` names the producer of each, and fails if a producer changes.
 */

/** Whether a 404 of the admin API names the path at which clients should connect. */
export function namesClientPath(detail: string): boolean {
  return detail.includes('clients connect to');
}

/** Cuts off the promise that a rejected command had no effect. It is untrue if an earlier attempt may have been applied. */
export function withoutNothingHappened(message: string): string {
  return message.replace(/[;:] nothing happened.*/, '');
}
