/*
 * Advice for operators that several messages share. They name methods as `method('id')`, and options by their names:
 * `@raft/config` rewrites these into commands and configuration keys for operators.
 */

/**
 * The step before any that stops a node which may have the last copy of its data. The disk can vanish with the process,
 * so the backup goes elsewhere. There may be no quorum, which only a local backup does without.
 */
export function backupAdvice(whom: string): string {
  return `back up ${whom} with backup({ consistency: 'local' }) and copy the backup to another machine`;
}

/** How a node with empty storage becomes a member. Without `join`, one that lists only itself would start a cluster. */
export function startAsNew(discovery: unknown, id: string): string {
  return discovery === undefined
    ? "start it with the members' addresses in join"
    : `start it, then run addNode('${id}') on a member unless it has joined`;
}

const recovery =
  `first ${backupAdvice('each survivor')}, then stop the survivors and run recoverCluster() on the one with the longest log, ` +
  'or restore the newest backup if their disks are gone (see docs/guides/operations.md#disaster-recovery); ' +
  'leave out a survivor that may have followed a copy of a member';

/** What to do about a copy of a member's data that runs, or has run, beside its original. */
export const copyPage = 'docs/guides/operations.md#a-copy-of-a-member-has-run';

/** The call that moves a member. Without `place`, the operator fills in the address. */
export function updateCall(id: string, place: { readonly address: string; readonly port: number } | null): string {
  return place === null ? `updateNode('${id}')` : `updateNode('${id}', '${place.address}', ${place.port})`;
}

export const recoverAdvice = `if they are lost permanently, ${recovery}`;

/** The advice for a member whose data cannot be used any more. */
export function replaceAdvice(id: string): string {
  const replace = `move its data directory aside, run replaceNode('${id}') on a running member, and start it`;
  return `To reset the member: check that the others have a quorum without it, ${replace}. If they cannot get one, keep its data: ${recovery}`;
}
