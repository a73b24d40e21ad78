import { writeSync } from 'node:fs';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { RaftError, type Storage } from '@raft/core';
import { writeCensusBatches } from './census-workload.js';
import { type ChildTask, taskVariable } from './child-process.js';
import { bytes, numbered } from './fixture.js';
import { assertWhole, batchOf, isSynced } from './kill-workload.js';

/** Synced batches that the child writes under the trace. */
export const tracedBatches = 25;

const standardOutput = 1;

/** Straight to the descriptor: a line that was printed is on its way, also when the process dies with the next step. */
function print(line: string): void {
  writeSync(standardOutput, `${line}\n`);
}

/** Says whether it could open the store, and keeps it until its parent wants it to end. */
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

/** Looks at what the process before it left, and goes on from there, acknowledging each batch, until it is killed. */
async function writeUntilKilled(storage: Storage): Promise<void> {
  print('opening');
  await storage.open();
  const found = await assertWhole(storage);
  print(`found ${found}`);
  for (let n = found + 1; ; n++) {
    await storage.batch(batchOf(n), { sync: isSynced(n) });
    print(`ack ${n}`);
    await nextTurn();
  }
}

/**
 * One synced batch after the other. Every other one changes nothing itself, and has to make durable what was written
 * before it without a sync.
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
  trace: writeUnderTrace,
};

/**
 * All that the program of `capabilities.child` does: what the kit told it to, with a store over the place that its
 * arguments name. Ends with the kit.
 */
export async function storageChild(storage: Storage): Promise<void> {
  const task = process.env[taskVariable] ?? '';
  if (!(task in tasks)) throw new Error(`run by the storage kit, which sets ${taskVariable}`);
  await tasks[task as ChildTask](storage);
}
