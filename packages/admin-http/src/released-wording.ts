/**
 * The places where this package recognizes a message by its words. Releases mix in a cluster, so those words are an
 * interface. `tooling/test/matched-sentences.test.ts` names the producer of each, and fails if a producer changes.
 */

/** Whether a member's `why()` says that it rejects writes, because a disk is nearly full. */
export function saysRejectsWrites(why: string): boolean {
  return why.includes('rejects writes');
}

/** Whether a check's message begins with the check's own name, as `event-loop delay p99: 18 ms` does. */
export function beginsWithCheck(message: string, check: string): boolean {
  return message.startsWith(`${check} delay`);
}

/** Whether the `reason` of the event `role.changed` is a transfer of leadership. */
export function isTransfer(reason: string | undefined): boolean {
  return reason === 'asked by the leader';
}

/** The text of the map's rejection is stored, so it keeps the path that the page on permissions once had. */
export function withCurrentPermissionsPage(message: string): string {
  return message.replace(/docs\/permissions\.md$/, 'docs/guides/permissions.md');
}
