/**
 * @typedef {{ type: 'written', key: string, beganAt: number, at: number }
 *   | { type: 'pushed' | 'ran', key: string }
 *   | { type: 'locked', token: number, at: number }
 *   | { type: 'unlocked' }} Notice
 */

/** What the cluster has acknowledged to the applications of all hosts. */
export class Ledger {
  /** @type {{ host: string, key: string, beganAt: number, at: number }[]} */
  writes = [];
  /** @type {Set<string>} */
  pushed = new Set();
  /** @type {Set<string>} */
  ran = new Set();
  /** @type {{ token: number, at: number }[]} */
  grants = [];
  /** The hosts whose running process believes that it holds the lock. @type {Set<string>} */
  holders = new Set();

  /** @param {string} host @param {Notice} notice */
  record(host, notice) {
    if (notice.type === 'written') this.writes.push({ host, ...notice });
    else if (notice.type === 'unlocked') this.holders.delete(host);
    else if (notice.type === 'locked') {
      this.grants.push(notice);
      this.holders.add(host);
    } else this[notice.type].add(notice.key);
  }

  /** When a host first had a write acknowledged that it began at `since` or later; Infinity if not yet. @param {string} host @param {number} since */
  firstWriteAt(host, since) {
    return this.writes.find((write) => write.host === host && write.beganAt >= since)?.at ?? Number.POSITIVE_INFINITY;
  }

  /** The lock's fencing tokens, in the order in which they were granted. */
  get tokens() {
    return this.grants.toSorted((one, other) => one.at - other.at).map(({ token }) => token);
  }
}
