/**
 * Applies the job options of a consumer's queue object to jobs that were pushed without them. The map decides by the
 * options in a job's `meta/` key, so they are written there, as late as possible: most jobs never need them.
 */
import type { JobMeta, KvClaimedJob, KvJobOptions } from '@raft/kv/internal';
import type { QueueApi } from './api.js';

/** The job's claim runs meanwhile. */
const timeoutMs = 2_000;

/**
 * Fills in the options that a claimed job lacks, and returns all that it then has. Never throws: during an outage it
 * returns undefined, and the job's next delivery tries again.
 */
export async function storeDefaults(
  { kv, prefix, name }: QueueApi,
  defaults: KvJobOptions,
  { id, token }: { readonly id: string; readonly token: number },
): Promise<JobMeta | undefined> {
  const names = Object.keys(defaults);
  if (names.length === 0) return undefined;
  const key = `${prefix}meta/${id}`;
  try {
    const entry = await kv.get(key, { consistency: 'local', minIndex: token, timeoutMs });
    // Watchers would take `event` for another transition of the job.
    const { event: _, ...own }: JobMeta = Object(entry?.value);
    if (names.every((option) => option in own)) return own;
    const value = { ...defaults, ...own };
    const isUnchanged = [
      { queue: name, id, token },
      { key, version: entry?.version ?? 0 },
    ];
    const { ok } = await kv.commands.queueTxn({ if: isUnchanged, then: [{ type: 'set', key, value }] }, { timeoutMs });
    return ok ? value : undefined;
  } catch {
    return undefined;
  }
}

/** Whether the options decide what becomes of a job whose first run crashes. They cannot wait for a failure then. */
export function areNeededAtStart({ attempts, maxStalls }: KvJobOptions): boolean {
  return attempts === 1 || maxStalls !== undefined;
}

/** Stores the defaults of a job that has not started, and corrects what its claim says about it. */
export async function withDefaults(
  api: QueueApi,
  defaults: KvJobOptions,
  job: KvClaimedJob,
  token: number,
): Promise<KvClaimedJob> {
  const { attempts, failures = 0 } = (await storeDefaults(api, defaults, { id: job.id, token })) ?? {};
  if (attempts === undefined) return job;
  const { isLastAttempt: _, ...rest } = job;
  return failures + 1 >= attempts ? { ...rest, isLastAttempt: true } : rest;
}
