import type { RaftNode } from '@raft/core';
import type { ResolvedConfig } from '../schema/config.js';

/** The keys whose values are different since the last time. */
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

/** What lives as long as a node and is not part of it: its server for operators, the certificates that it follows. */
export interface Companion {
  /** Before the node starts. */
  start?(node: AnyConfiguredNode): Promise<void>;
  /** After the node has stopped, or has failed to start. Idempotent. */
  stop?(): Promise<void>;
  /** Reads again what it follows, and gets ready for `next`. A rejection refuses the whole of it. */
  refresh?(next: ResolvedConfig): Promise<void>;
  /** Rejects what `refresh` could not read or load, and changes nothing. */
  check?(next: ResolvedConfig): Promise<void>;
  /** Takes over what is live in a new configuration. Cannot fail. */
  adopt?(config: ResolvedConfig): void;
}
