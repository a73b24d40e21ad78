#!/usr/bin/env node
import { fstatSync } from 'node:fs';
import { constants } from 'node:os';
import { addAbortSignal } from 'node:stream';
import type { Io } from './io.js';
import { standardOutput } from './output/standard-output.js';
import { abortAtStopSignal, stopSignals } from './stop-signals.js';
import { cliVersion } from './version.js';

const args = process.argv.slice(2);

// A supervisor may ask `raft start` for a reload while the program still loads. By default that signal ends a process, so
// it is held until the command has begun. Then it is sent again, and ends any command that does not listen for it.
let isHeld = false;
const hold = (): void => {
  isHeld = true;
};
process.on('SIGHUP', hold);
// The kernel drops a signal for which process 1, as in a container, has no handler. Any other process would end here.
const exitEarly = (signal: NodeJS.Signals): void => process.exit(128 + constants.signals[signal]);
if (process.pid === 1) for (const signal of stopSignals) process.on(signal, exitEarly);
// The version needs nothing of the program.
const isVersion = args.length === 1 && (args[0] === '--version' || args[0] === '-V');
const run = isVersion ? printVersion : await loadProgram();
// A signal that arrived while a module was running reaches `hold` only in the event loop's next iteration.
setImmediate(() =>
  setImmediate(() => {
    process.off('SIGHUP', hold);
    if (isHeld) process.kill(process.pid, 'SIGHUP');
  }),
);

const interrupted = abortAtStopSignal();
for (const signal of stopSignals) process.off(signal, exitEarly);
const { out, outBytes, sync } = standardOutput();
// A log that cannot be written must not stop a node.
process.stderr.on('error', () => {});

process.exitCode = await run({
  out,
  outBytes,
  input: () => addAbortSignal(interrupted, process.stdin),
  isInputRedirected: () => !fstatSync(0, { bigint: true }).isCharacterDevice(),
  note: (text) => void process.stderr.write(text),
  progress: (line) => {
    if (process.stderr.isTTY) process.stderr.write(`\r\u001b[K${line}`);
  },
  isTerminal: process.stdout.isTTY === true,
  env: process.env,
  signal: interrupted,
  async ask(question) {
    if (process.stdin.isTTY !== true) throw new Error('stdin is not a terminal');
    const { createInterface } = await import('node:readline/promises');
    const terminal = createInterface({ input: process.stdin, output: process.stderr });
    try {
      return await terminal.question(question, { signal: interrupted });
    } finally {
      terminal.close();
    }
  },
});
sync();

/** The version of Node is checked first, because an older one may fail to load the program. */
async function loadProgram(): Promise<(io: Io) => number | Promise<number>> {
  const { checkNodeVersion } = await import('@raft/base/helpers');
  try {
    checkNodeVersion();
  } catch (error) {
    return (io) => {
      io.note(`${(error as Error).message}\n`);
      return 1;
    };
  }
  return (await import('./program.js')).prepare(args);
}

function printVersion(io: Io): number {
  io.out(`${cliVersion()}\n`);
  return 0;
}
