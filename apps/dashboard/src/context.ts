import type { ClusterView } from '@raft/admin-http';
import { createContext } from 'preact';
import { useContext } from 'preact/hooks';
import type { Access } from './api.js';

export interface Console {
  readonly view: ClusterView;
  readonly role: Access['role'];
  /** The node has stopped answering, and `view` is its last. */
  readonly isStale: boolean;
  /** Shows the result of a change, and reloads the view. */
  announce(text: string): void;
}

export const ConsoleContext = createContext<Console | null>(null);

export const useConsole = (): Console => useContext(ConsoleContext)!;

/** Why the user cannot do something now; null if nothing forbids it. */
export function whyNot({ view, role, isStale }: Console, needs: 'write' | 'admin', needsQuorum = true): string | null {
  if (isStale) return `${view.nodeId} does not answer`;
  if (role !== 'admin' && role !== needs) return `needs the role ${needs}, and you have ${role}`;
  return needsQuorum && !view.hasQuorum ? 'needs a leader with a quorum' : null;
}
