/** A browser keeps one cookie of a name, so one that a follower's middleware sets late would undo the leader's. */
const nameOf = (cookie: string): string => cookie.split('=', 1)[0]!.trim();

/** Whether `cookie` has the name of one of the leader's. Both are values of `Set-Cookie`. */
export function isOverruled(cookie: string, ofLeader: readonly string[]): boolean {
  return ofLeader.some((own) => nameOf(own) === nameOf(cookie));
}
