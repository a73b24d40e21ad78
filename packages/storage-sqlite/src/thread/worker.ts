/*
 * The program of the worker thread. It is not imported: scripts/generate.mjs bundles it into generated/worker-script.ts,
 * so that it needs no file of its own and survives an application's bundler.
 */
import { createRequire } from 'node:module';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { parentPort, workerData } from 'node:worker_threads';
import type { LoggerLike } from '@raft/core';
import { chainResult, type MaybePromise } from '@raft/core/storage';
import type { SqliteDriver } from '../driver.js';
import { betterSqlite3Driver } from '../drivers/better-sqlite3.js';
import { loadNodeSqlite } from '../drivers/node-sqlite.js';
import { storeErrors } from '../errors.js';
import { OpenFile } from '../open-file.js';
import { ThreadChannel, turns, words } from './channel.js';
import { type Command, putRecords, requests, takeRange, takeWrite } from './messages.js';
import { toSent } from './sent-error.js';

/** The event loop gets an iteration this often, for the tasks of the garbage collector. */
const requestsPerTurn = 1024;

const channel = new ThreadChannel(workerData);
const { control } = channel;
// The caller loads the driver, then opens the file, before anything else.
let driver: SqliteDriver;
let file: OpenFile;

function warn({ err, ...fields }: { readonly err?: unknown }, message: string): void {
  channel.post({ type: 'warning', fields, error: err === undefined ? undefined : toSent(err), message });
}

const ignore = (): void => {};
const logger: LoggerLike = { trace: ignore, debug: ignore, info: ignore, warn, error: warn };

async function perform(command: Command): Promise<unknown> {
  if (command.name === 'load') {
    const { module } = command;
    driver = module === 'node:sqlite' ? loadNodeSqlite() : betterSqlite3Driver(createRequire(process.execPath)(module));
    await (await driver.open(':memory:')).close();
  } else if (command.name === 'open') {
    const { request } = command;
    const errors = storeErrors(request.settings.path);
    file = await OpenFile.open({ ...request, driver, errors, logger, mayBlock: true });
  } else return await file[command.name]();
  return undefined;
}

function answer(): MaybePromise<void> {
  const notes = channel.takeNotes();
  const frame = channel.frameOf(notes);
  switch (frame.number()) {
    case requests.write:
      return file.write(...takeWrite(frame));
    case requests.get:
      // A copy: the record has this key, and overwrites the frame.
      return chainResult(file.get(frame.bytes().slice()), (record) => putRecords(channel, record ? [record] : []));
    case requests.getRange:
      return chainResult(file.getRange(...takeRange(frame)), (records) => putRecords(channel, records));
    default: {
      const command = notes.find((note) => 'value' in note)?.value as Command;
      return perform(command).then((value) => channel.post({ type: 'value', value }));
    }
  }
}

async function serve(): Promise<never> {
  for (let served = 1; ; served++) {
    while (Atomics.load(control, words.turn) === turns.answered) Atomics.wait(control, words.turn, turns.answered);
    const started = performance.now();
    try {
      const answered = answer();
      if (answered instanceof Promise) await answered;
      channel.flush();
    } catch (error) {
      channel.post({ type: 'error', value: toSent(error) });
    }
    control[words.micros] = Math.min(1_000 * (performance.now() - started), 2 ** 30);
    if (Atomics.exchange(control, words.turn, turns.answered) === turns.awaited) parentPort?.postMessage(null);
    else Atomics.notify(control, words.turn);
    if (served % requestsPerTurn === 0) await nextTurn();
  }
}

void serve();
