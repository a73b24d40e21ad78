import { writeSync } from 'node:fs';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { parentPort } from 'node:worker_threads';
import { RaftError, type Storage } from '@raft/core';
import { writeCensusBatches } from './census-workload.js';
import { type ChildTask, taskVariable } from './child-process.js';
import { bytes } from './fixture.js';
import { assertCompleteBatches, batchOf, isSynced } from './kill-workload.js';
import { largeBatch } from './large-batch.js';
import { tracedWrites } from './sync-workload.js';

const standardOutput = 1;

/** Writes synchronously, so that a printed line survives an immediate kill. */
function print(line: string): void {
  if (parentPort === null) writeSync(standardOutput, `${line}\n`);
  else parentPort.postMessage(line);
}

/** Reports whether it could open the store, and keeps it open until the parent asks it to exit. */
async function hold(storage: Storage): Promise<void> {
  try {
    await storage.open();
  } catch (error) {
    const { code, message } = RaftError.from(error);
    print(`refused ${code} ${message}`);
    return;
  }
  print('open');
  process.stdin.resume();
  await new Promise((resolve) => process.stdin.once('end', resolve));
  await storage.close();
}

/** Writes, and exits with the store open. */
async function leave(storage: Storage): Promise<void> {
  await storage.open();
  await storage.set(bytes('b'), bytes('2'), { sync: true });
  print('open');
  process.exit();
}

/** Verifies what the previous process left, then writes and acknowledges batches until it is killed. */
async function writeUntilKilled(storage: Storage): Promise<void> {
  print('opening');
  await storage.open();
  const found = await assertCompleteBatches(storage);
  print(`found ${found}`);
  for (let n = found + 1; ; n++) {
    await storage.batch(batchOf(n), { sync: isSynced(n) });
    print(`ack ${n}`);
    await nextTurn();
  }
}

/** Writes batches of 5 MB until it is killed, and prints how many milliseconds each took. */
async function writeLargeBatches(storage: Storage): Promise<void> {
  const even = largeBatch(0, 2_000);
  const odd = largeBatch(1, 2_000);
  await storage.open();
  await storage.batch(even, { sync: true });
  for (let n = 1; ; n++) {
    const start = performance.now();
    // Unsynced, because a kill during the sync would find the batch complete.
    await storage.batch(n % 2 === 0 ? even : odd);
    print(`took ${performance.now() - start}`);
    await nextTurn();
  }
}

async function writeUnderTrace(storage: Storage): Promise<void> {
  await storage.open();
  print('open');
  for (const [n, { write }] of tracedWrites.entries()) {
    await write(storage, n);
    print(`ack ${n}`);
  }
  await storage.close();
}

async function writeForCensus(storage: Storage): Promise<void> {
  await writeCensusBatches(storage);
  print('written');
  // Keeps the process alive until it is killed.
  process.stdin.resume();
}

const tasks: Readonly<Record<ChildTask, (storage: Storage) => Promise<void>>> = {
  census: writeForCensus,
  hold,
  kill: writeUntilKilled,
  large: writeLargeBatches,
  leave,
  trace: writeUnderTrace,
};

/**
 * The body of the program in `capabilities.child`. Runs the kit's task on the given store, and ends when the kit does.
 */
export async function storageChild(storage: Storage): Promise<void> {
  const task = process.env[taskVariable] ?? '';
  if (!(task in tasks)) throw new Error(`this program must be started by the storage kit, which sets ${taskVariable}`);
  await tasks[task as ChildTask](storage);
}
