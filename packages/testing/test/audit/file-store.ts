import { appendFileSync, closeSync, existsSync, fsyncSync, openSync, readFileSync, truncateSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { deserialize, serialize } from 'node:v8';
import type { BatchOp, Storage } from '@raft/core';
import { changedStore, piecesOf } from './memory-store.js';

export type FileMistake =
  | 'keeps a torn end'
  | 'splits batches'
  | 'deletes ranges first'
  | 'buffers writes'
  | 'never syncs'
  | 'syncs first'
  | 'syncs the directory'
  | 'skips empty batches';

function sync(path: string): void {
  const descriptor = openSync(path, 'r');
  fsyncSync(descriptor);
  closeSync(descriptor);
}

/** The batches before the first torn line. */
function recover(file: string, mistake?: FileMistake): BatchOp[][] {
  const batches: BatchOp[][] = [];
  let end = 0;
  for (const line of readFileSync(file, 'latin1').split('\n').slice(0, -1)) {
    if (line.lastIndexOf('>') !== 0 || line.includes('\0')) break;
    batches.push(deserialize(Buffer.from(line.slice(1), 'base64')));
    end += line.length + 1;
  }
  if (mistake !== 'keeps a torn end') truncateSync(file, end);
  return batches;
}

function requestsFor(ops: readonly BatchOp[], mistake?: FileMistake): (readonly BatchOp[])[] {
  if (mistake === 'splits batches') return piecesOf(ops, 25);
  return mistake === 'deletes ranges first' && ops[0]?.type === 'deleteRange' ? [ops.slice(0, 1), ops.slice(1)] : [ops];
}

/** Records in memory, and each batch as a line in a file. It has no lock. */
export function fileStore(directory: string, mistake?: FileMistake): Storage {
  const file = join(directory, 'log');
  const buffered: string[] = [];
  return changedStore((memory) => ({
    async open() {
      await memory.open();
      if (!existsSync(file)) appendFileSync(file, '');
      for (const batch of recover(file, mistake)) await memory.batch(batch);
    },
    async batch(ops, options) {
      await memory.batch(ops);
      if (mistake === 'skips empty batches' && ops.length === 0) return;
      if (mistake === 'syncs first') sync(file);
      for (const [at, request] of requestsFor(ops, mistake).entries()) {
        // The round trip to a server.
        if (at > 0) await sleep(mistake === 'splits batches' ? 2 : 300);
        buffered.push(`>${serialize(request).toString('base64')}\n`);
        if (mistake !== 'buffers writes' || buffered.length === 100) appendFileSync(file, buffered.splice(0).join(''));
      }
      if (options?.sync !== true || mistake === 'never syncs' || mistake === 'syncs first') return;
      sync(mistake === 'syncs the directory' ? directory : file);
    },
  }));
}
