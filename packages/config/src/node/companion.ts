import type { IncomingMessage } from 'node:http';
import { releaseAll } from '@raft/base/internal';
import type { RaftNode, TlsSource } from '@raft/core';
import type { ResolvedConfig } from '../schema/config.js';

/** The keys that a reload found changed. */
export interface ReloadResult {
  /** In effect now. */
  readonly applied: readonly string[];
  /** In effect after a restart. */
  readonly restart: readonly string[];
}

/** The metrics as text. Declared here too, so that this package's types do not need the optional `@raft/observability`. */
export interface MetricsPage {
  readonly contentType: string;
  readonly body: string;
}

/** The authentication of the admin API, for another port of the process. */
export interface Admission {
  /** The certificates of the admin API; null without TLS. */
  readonly tls: TlsSource | null;
  /**
   * Rejects unless the request's credentials have `role`. Resolves with a stand-in for the node that has the caller's
   * permissions, for a `KvClient`. `action` names the request in the audit log, and `allowsUsers` also admits users, who
   * are confined to some keys.
   */
  admit(
    message: IncomingMessage,
    need: { readonly action: string; readonly role: 'read' | 'write'; readonly allowsUsers: boolean },
  ): Promise<object>;
}

/** What companions need of a `ConfiguredNode`, whatever the types of its state machine. */
export interface AnyConfiguredNode extends RaftNode<never, unknown, never, unknown> {
  readonly config: ResolvedConfig;
  reload(): Promise<ReloadResult>;
  checkReload(): Promise<ReloadResult>;
  metrics(accept?: string): Promise<MetricsPage | undefined>;
}

/** A service that shares a node's lifetime without being part of it, such as the admin API or a certificate watcher. */
export interface Companion {
  /** @internal Set by `start`. */
  admission?: Admission;
  /** Whether the companion follows its own files, so only a reload that was asked for calls `refresh`. */
  readonly followsFiles?: boolean;
  /** Called before the node starts. */
  start?(node: AnyConfiguredNode): Promise<void>;
  /** @internal After the node has started, with the configuration in effect. */
  started?(config: ResolvedConfig): void;
  /** After the node has stopped, or has failed to start. Idempotent. */
  stop?(): Promise<void>;
  /** Rereads its files and prepares for `next`. A rejection cancels the whole reload. */
  refresh?(next: ResolvedConfig): Promise<void>;
  /** Rejects if `refresh` would, and changes nothing. */
  check?(next: ResolvedConfig): Promise<void>;
  /** Applies the live keys of a new configuration. Must not throw. */
  adopt?(config: ResolvedConfig): void;
  /** @internal After a reload, gets all that was read, including the keys that are not live. Must not throw. */
  review?(wanted: ResolvedConfig): void;
}

/** Stops all companions in reverse order, even if one of them fails, and then throws the first error. */
export function stopCompanions(companions: readonly Companion[]): Promise<void> {
  return releaseAll(companions.toReversed().map((companion) => () => companion.stop?.()));
}
