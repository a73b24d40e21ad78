import { writeSync } from 'node:fs';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { parentPort } from 'node:worker_threads';
import { RaftError, type Storage } from '@raft/core';
import { writeCensusBatches } from './census-workload.js';
import { type ChildTask, taskVariable } from './child-process.js';
import { bytes, numbered } from './fixture.js';
import { assertCompleteBatches, batchOf, isSynced } from './kill-workload.js';

/** Synced batches that the child writes under the trace. */
export const tracedBatches = 25;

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

/**
 * Writes synced batches in sequence. Every second one changes nothing, and must still sync the unsynced write before
 * it.
 */
async function writeUnderTrace(storage: Storage): Promise<void> {
  await storage.open();
  print('open');
  for (let n = 0; n < tracedBatches; n++) {
    const changesNothing = n % 2 === 1;
    await storage.set(numbered('n', n), bytes('value'), { sync: !changesNothing });
    if (changesNothing) await storage.delete(bytes('not there'), { sync: true });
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
