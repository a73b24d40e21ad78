import type { RaftNode } from '@raft/core';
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

/** What companions need of a `ConfiguredNode`, whatever the types of its state machine. */
export interface AnyConfiguredNode extends RaftNode<never, unknown, never, unknown> {
  readonly config: ResolvedConfig;
  reload(): Promise<ReloadResult>;
  checkReload(): Promise<ReloadResult>;
  metrics(accept?: string): Promise<MetricsPage | undefined>;
}

/** A service that shares a node's lifetime without being part of it, such as the admin API or a certificate watcher. */
export interface Companion {
  /** Before the node starts. */
  start?(node: AnyConfiguredNode): Promise<void>;
  /** After the node has stopped, or has failed to start. Idempotent. */
  stop?(): Promise<void>;
  /** Rereads its files and prepares for `next`. A rejection cancels the whole reload. */
  refresh?(next: ResolvedConfig): Promise<void>;
  /** Rejects if `refresh` would, and changes nothing. */
  check?(next: ResolvedConfig): Promise<void>;
  /** Applies the live keys of a new configuration. Must not throw. */
  adopt?(config: ResolvedConfig): void;
}
