import { RaftError } from '@raft/core';
import type { KvJobTrace } from '@raft/kv';
import { removalKeptMs, removalMarker } from '@raft/kv/internal';
import { nextEvent } from '../waiting.js';
import { type QueueApi, readQueue } from './api.js';

interface StoredResult {
  readonly value?: unknown;
  readonly bytes?: string;
  readonly dropped?: string;
}

/** One attempt of `finished`. It follows the job's value from key to key, and decides at the revision at which that is gone. */
export async function resultOf(api: QueueApi, id: string, keepMs: number, signal: AbortSignal): Promise<unknown> {
  const { kv, prefix, name } = api;
  const failed = (reason: string, text: string, error?: string): RaftError =>
    new RaftError('RAFT_JOB_FAILED', `job ${id} of the queue '${name}' ${text}`, {
      details: { id, reason, ...(error !== undefined && { error }) },
    });
  const dead = (error = 'unknown'): RaftError =>
    failed('dead', `has used up its attempts. Its last error: ${error}`, error);

  const traced = await readQueue<KvJobTrace>(kv, 'finished', { read: 'trace', queue: name, id }, { signal });
  const { value: trace } = traced;
  if (trace.isDead === true) throw dead(trace.error);
  let [key, revision] = [trace.key, traced.index];
  const at = () => ({ revision, consistency: 'local', signal }) as const;
  for (;;) {
    if (key !== undefined) {
      await nextEvent(kv, { key, from: revision + 1, signal }, ({ type, version }) => {
        revision = version;
        return type === 'delete';
      });
    }
    const stored = await kv.get(`${prefix}results/${id}`, at());
    if (stored !== null) {
      const { value, bytes, dropped } = (stored.value ?? {}) as StoredResult;
      if (dropped !== undefined) throw failed('dropped', `has succeeded, but its result was not kept: ${dropped}`);
      return typeof bytes === 'string' ? Buffer.from(bytes, 'base64') : value;
    }
    if (key === undefined) break;
    const keys = ['dead', 'jobs', 'grouped', 'delayed'].map((folder) => `${prefix}${folder}/${id}`);
    const found = (await Promise.all(keys.map((one) => kv.count(one, at())))).findIndex((count) => count > 0);
    if (found === 0) throw dead(((await kv.get(`${prefix}meta/${id}`, at()))?.value as KvJobTrace | undefined)?.error);
    key = keys[found];
    if (key !== undefined) continue;
    if ((await kv.get(`${prefix}results/${removalMarker}`, at()))?.version === revision)
      throw failed('removed', 'was removed');
    return undefined;
  }
  // A result, or the mark of a removal, would still be there. So a worker has acknowledged the job without one.
  if (trace.pushedAt !== undefined && kv.clock.wallNow() - trace.pushedAt < Math.min(keepMs, removalKeptMs))
    return undefined;
  throw failed('unknown', 'is not known: it was removed, its result is no longer kept, or it never existed');
}
