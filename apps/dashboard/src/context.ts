import type { ClusterView } from '@raft/admin-http';
import { createContext } from 'preact';
import { useContext, useEffect } from 'preact/hooks';
import { type Access, messageOf, Rejection } from './api.js';
import { covers, type Keys, overlaps, type WritableRange } from './data/permissions.js';
import type { Actions } from './notices.js';
import type { Polled } from './use-poll.js';

/** What every page has, also for a confined user. */
export interface Session {
  readonly view: Pick<ClusterView, 'nodeId' | 'clusterId' | 'hasQuorum' | 'level' | 'headline'>;
  /** Null for a confined user. */
  readonly cluster: ClusterView | null;
  readonly role: Access['role'];
  /** The node has stopped answering, and `view` is its last. */
  readonly isStale: boolean;
  /** The keys that the user's permissions cover. The role may still forbid writes. */
  readonly writable: readonly WritableRange[];
  readonly actions: Actions;
}

export interface Console extends Session {
  readonly view: ClusterView;
}

export const ConsoleContext = createContext<Session | null>(null);

export const useSession = (): Session => useContext(ConsoleContext)!;

/** For the pages about the cluster, which a confined user does not get. */
export function useConsole(): Console {
  const session = useSession();
  return { ...session, view: session.cluster! };
}

/** Warns, wherever the page is scrolled to, while a read fails. */
export function useWarning({ value, error }: Polled<unknown>): void {
  const { actions, isStale } = useSession();
  // The headline tells of a silent node, and a part that was rejected from the start tells so in its place.
  const isTold = isStale || (value === undefined && error instanceof Rejection && error.status < 500);
  const cause = error === undefined || isTold ? null : messageOf(error);
  useEffect(() => (cause === null ? undefined : actions.outdated(cause)), [cause]);
}

/** Why the user cannot do something now; null if nothing forbids it. */
export function whyNot(session: Session, needs: 'write' | 'admin', needsQuorum = true): string | null {
  const { view, role, isStale, writable } = session;
  if (isStale) return `${view.nodeId} does not answer`;
  if (role !== 'admin' && role !== needs) return `needs the role ${needs}, and you have ${role}`;
  if (writable.length === 0) return 'you may only read';
  return needsQuorum && !view.hasQuorum ? 'needs a leader with a quorum' : null;
}

export function whyNotCreate(session: Session, prefix: string): string | null {
  return whyNot(session, 'write') ?? (overlaps(session.writable, prefix) ? null : 'you may not write here');
}

export function whyNotWrite(session: Session, keys: Keys): string | null {
  return whyNot(session, 'write') ?? (covers(session.writable, keys) ? null : 'you may not write here');
}
