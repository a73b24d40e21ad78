import { appendFileSync, closeSync, existsSync, fsyncSync, openSync, readFileSync, truncateSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { deserialize, serialize } from 'node:v8';
import { type BatchOp, memoryStorage, type Storage } from '@raft/core';

type Write = (ops: readonly BatchOp[]) => Promise<void>;

/** One line for the steps that count together. */
const append = (file: string, ops: readonly BatchOp[]): void =>
  appendFileSync(file, `${serialize(ops).toString('base64')}\n`);

function sync(file: string): void {
  const descriptor = openSync(file, 'a');
  fsyncSync(descriptor);
  closeSync(descriptor);
}

/** Ways to write batches to the file, correct and faulty. */
const habits = {
  synced: (file: string): Write => {
    return async (ops) => {
      append(file, ops);
      sync(file);
    };
  },
  'synced late': (file: string): Write => {
    sync(file);
    let isDue = false;
    return async (ops) => {
      if (isDue) sync(file);
      isDue = true;
      append(file, ops);
    };
  },
  whole: (file: string): Write => {
    return async (ops) => append(file, ops);
  },
  late: (file: string): Write => {
    const waiting: (readonly BatchOp[])[] = [];
    return async (ops) => {
      if (waiting.push(ops) === 10) for (const batch of waiting.splice(0)) append(file, batch);
    };
  },
  'in pieces': (file: string): Write => {
    return async (ops) => {
      for (const op of ops) {
        append(file, [op]);
        await sleep(2);
      }
    };
  },
};

export type Habit = keyof typeof habits;

/** The batches in a file, without the last line when that was torn, which is removed. */
function batchesIn(file: string): BatchOp[][] {
  if (!existsSync(file)) return [];
  const text = readFileSync(file, 'latin1');
  const end = text.lastIndexOf('\n') + 1;
  truncateSync(file, end);
  const lines = text.slice(0, end).split('\n').slice(0, -1);
  return lines.map((line) => deserialize(Buffer.from(line, 'base64')));
}

/** Records in memory, and every batch in a file: enough to outlive the process. */
export function fileStore(file: string, habit: Habit): Storage {
  const memory = memoryStorage();
  const [openMemory, apply] = [memory.open.bind(memory), memory.batch.bind(memory)];
  const write = habits[habit](file);
  return Object.assign(memory, {
    async open() {
      await openMemory();
      for (const batch of batchesIn(file)) await apply(batch);
    },
    async batch(ops: readonly BatchOp[]) {
      await apply(ops);
      await write(ops);
    },
    set: (key: Uint8Array, value: Uint8Array) => memory.batch([{ type: 'set', key, value }]),
    delete: (key: Uint8Array) => memory.batch([{ type: 'delete', key }]),
  });
}
