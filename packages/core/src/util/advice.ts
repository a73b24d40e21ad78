/*
 * Advice for operators that several messages share. They name methods as `method('id')`, and options by their names:
 * `@raft/config` rewrites these into commands and configuration keys for operators.
 */

export const recoverAdvice =
  'if they are lost permanently, stop the survivors and run recoverCluster() on the one with the longest log';

/** The advice for a member whose data cannot be used any more. */
export function replaceAdvice(id: string): string {
  const replace = `move its data directory aside, run replaceNode('${id}') on a running member, and start it`;
  return `To reset the member: ${replace}. If the others have no quorum without it, run recoverCluster() on one of them instead`;
}
