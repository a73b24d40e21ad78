import type { Session } from './session.js';

/** Sessions in order of last use. Adding, removing and moving take constant time. */
export class LruList {
  private first: Session | null = null;
  private last: Session | null = null;

  get oldest(): Session | null {
    return this.first;
  }

  /** Adds the session as the most recently used. */
  add(session: Session): void {
    session.older = this.last;
    session.newer = null;
    if (this.last === null) this.first = session;
    else this.last.newer = session;
    this.last = session;
  }

  remove(session: Session): void {
    const { older, newer } = session;
    if (older === null) this.first = newer;
    else older.newer = newer;
    if (newer === null) this.last = older;
    else newer.older = older;
  }

  /** Marks the session as the most recently used. */
  renew(session: Session): void {
    if (session === this.last) return;
    this.remove(session);
    this.add(session);
  }

  *[Symbol.iterator](): Generator<Session> {
    for (let session = this.first; session !== null; session = session.newer) yield session;
  }
}
