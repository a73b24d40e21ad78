import { type LogEntry, RaftError, type ReadLogOptions } from '@raft/base';
import { invalidArgument } from '@raft/base/helpers';
import { shownNumber } from '@raft/base/internal';
import { corruptRecord } from '../../disk/record.js';
import type { ContextWith } from '../shared/shared-parts.js';

const maxLimit = 10_000;
const maxBytes = 4 * 1024 * 1024;

/** Reads entries from disk. A missing record is an error, never a shorter result. */
export async function readLog(
  { replica: { log, writes }, durable, storage }: ContextWith<'durable'>,
  { from, limit = 100 }: ReadLogOptions,
): Promise<readonly LogEntry[]> {
  if (!Number.isInteger(limit) || limit < 1 || limit > maxLimit) {
    throw invalidArgument(`limit ${shownNumber(limit)} must be an integer from 1 to ${maxLimit}`);
  }
  const first = from ?? Math.max(log.firstIndex, log.lastIndex - limit + 1);
  if (!Number.isInteger(first) || first < 1) {
    throw invalidArgument(`from ${shownNumber(first)} must be the index of an entry, an integer from 1`);
  }
  const entries: LogEntry[] = [];
  for (let next = first, bytes = 0; entries.length < limit && bytes < maxBytes; next = first + entries.length) {
    if (next < log.firstIndex) throw compacted(next, log.firstIndex);
    const term = next <= writes.durableIndex ? log.termAt(next) : undefined;
    if (term === undefined) break;
    const blocks = await durable.read(next, limit - entries.length, maxBytes - bytes, log.sizes);
    // An empty result means corruption, unless the entry was truncated or compacted during the read.
    if (blocks.length === 0 && log.matches(next, term)) throw corruptRecord(storage, `log entry ${next}`);
    for (const block of blocks) {
      for (const entry of block.entries()) entries.push(entry);
      bytes += block.byteLength;
    }
  }
  return entries;
}

function compacted(index: number, firstIndex: number): RaftError {
  const message = `entry ${index} was replaced by a snapshot; the log of this node begins at ${firstIndex}`;
  return new RaftError('RAFT_COMPACTED', message, { details: { firstIndex } });
}
