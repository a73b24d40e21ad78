import type { ClusterView } from '@raft/admin-http';
import { createContext } from 'preact';
import { useContext } from 'preact/hooks';
import type { Access } from './api.js';

/** What every page has, also for a confined user. */
export interface Session {
  readonly view: Pick<ClusterView, 'nodeId' | 'clusterId' | 'hasQuorum' | 'level' | 'headline'>;
  /** Null for a confined user. */
  readonly cluster: ClusterView | null;
  readonly role: Access['role'];
  /** The node has stopped answering, and `view` is its last. */
  readonly isStale: boolean;
  /** Shows the result of a change, and reloads the view. */
  announce(text: string): void;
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

/** Why the user cannot do something now; null if nothing forbids it. */
export function whyNot({ view, role, isStale }: Session, needs: 'write' | 'admin', needsQuorum = true): string | null {
  if (isStale) return `${view.nodeId} does not answer`;
  if (role !== 'admin' && role !== needs) return `needs the role ${needs}, and you have ${role}`;
  return needsQuorum && !view.hasQuorum ? 'needs a leader with a quorum' : null;
}
