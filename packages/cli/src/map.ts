import { RaftError } from '@raft/core';
import { type JsonValue, KvClient, type KvNode } from '@raft/kv';
import type { Command } from 'commander';
import { checkAcceptsWrites } from './dry-run.js';
import { ExitCode } from './exit-codes.js';
import { Invocation } from './invocation.js';
import type { Terminal } from './output/terminal.js';

export type Value = JsonValue | Uint8Array;

/** One run of a command on the replicated map. */
export interface MapUse {
  /** In the namespace, if one was given. */
  readonly kv: KvClient<Value>;
  /** It knows no namespace. */
  readonly node: KvNode;
  readonly invocation: Invocation;
  /** Options that end a call at Ctrl-C. */
  readonly call: { readonly signal: AbortSignal };
  /** With `--dry-run`, checks that the write could be made, prints it, and returns true: the caller must then skip it. */
  isDryWrite(what: string, check?: () => Promise<unknown>): Promise<boolean>;
}

/** Connects to the cluster for the duration of `work`. */
export async function withMap(
  command: Command,
  io: Terminal,
  work: (use: MapUse) => Promise<ExitCode | undefined>,
): Promise<ExitCode> {
  const invocation = Invocation.of(command, io);
  const { client, status } = await invocation.anyNode();
  const remote = await invocation.remote(client.url);
  const isDryWrite: MapUse['isDryWrite'] = async (what, check) => {
    if (!invocation.options.dryRun) return false;
    await checkAcceptsWrites(client, status);
    await check?.();
    return invocation.isDry(what);
  };
  try {
    const whole = new KvClient<Value>(remote);
    const namespace = invocation.options.namespace ?? (io.env.RAFT_NAMESPACE || undefined);
    const kv = namespace === undefined ? whole : whole.namespace(namespace);
    const code = await work({ kv, node: remote, invocation, call: { signal: io.signal }, isDryWrite });
    return code ?? ExitCode.healthy;
  } finally {
    await remote.close({ timeoutMs: 1_000 });
  }
}

/** Runs `work`, for which Ctrl-C is the normal way to stop. */
export async function untilInterrupted({ signal }: Terminal, work: () => Promise<void>): Promise<undefined> {
  await work().catch((error: unknown) => {
    if (!signal.aborted) throw error;
  });
}

export const keys = (count: number): string => `${count} ${count === 1 ? 'key' : 'keys'}`;

export function noSuchLease(id: string): RaftError {
  return new RaftError(
    'RAFT_LEASE_EXPIRED',
    `there is no lease ${id}: it has expired, or was revoked or never granted`,
  );
}

/** Rejects unless the lease exists. Unlike `timeToLive`, it writes nothing to the log. */
export async function checkLease({ kv, call }: MapUse, id: string): Promise<void> {
  for await (const lease of kv.leases(call)) if (lease.id === id) return;
  throw noSuchLease(id);
}

/**
 * The time of the map's clock for TTLs and delays. It is known only at a log entry, so this writes an empty one. A caller
 * who may not write, or a dry run, gets the time of the latest entry.
 */
export async function elapsedTime({ kv, call, invocation }: MapUse): Promise<number> {
  if (!invocation.options.dryRun) {
    await kv.txn({ then: [] }, call).catch((error: unknown) => {
      if (RaftError.from(error).code !== 'RAFT_FORBIDDEN') throw error;
    });
  }
  return (await kv.commands.readQueue<number>({ read: 'time' }, call)).value;
}
