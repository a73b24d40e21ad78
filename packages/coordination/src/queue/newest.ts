import { RaftError, type ReadOptions } from '@raft/core';
import { invalidArgument } from '@raft/core/internal';
import { mayBeTooOld } from '@raft/kv/internal';
import type { Kv } from '../keys.js';
import { readQueue } from './api.js';
import type { JobState } from './types.js';

interface PageRequest {
  readonly queue: string;
  readonly state: JobState | 'completed';
  readonly limit: number;
  readonly after: string;
}

/** Reads a page of jobs, beginning with the one that has ended last. */
export async function readNewest<A>(kv: Kv, page: PageRequest, options: ReadOptions): Promise<A> {
  const { state } = page;
  if (state !== 'dead' && state !== 'completed') {
    throw invalidArgument(`only dead and completed jobs can be listed newest first, not ${state} ones`);
  }
  try {
    return (await kv.commands.readQueue<A>({ read: 'newest', ...page, state }, options)).value;
  } catch (cause) {
    if (!mayBeTooOld(cause)) throw cause;
    // This read depends on the member's release, and not on the application version. Try the default order: if that
    // fails too, its error is the real cause.
    await readQueue(kv, 'list', { read: 'jobs', ...page, limit: 1 }, options);
    const message = 'this member cannot list jobs newest first. Upgrade @raft/kv on it, or list in the default order';
    throw new RaftError('RAFT_UNSUPPORTED_VERSION', message, { cause });
  }
}
