import { fstatSync, fsyncSync, writeFileSync } from 'node:fs';
import type { Io } from '../io.js';

/** A write to standard output has failed. */
export class OutputError extends Error {
  /** The reader has stopped reading, as `head` does. That is an error only for a backup. */
  readonly isClosedPipe: boolean;

  constructor(cause: NodeJS.ErrnoException) {
    super(`cannot write to standard output: ${cause.message}`, { cause });
    this.isClosedPipe = cause.code === 'EPIPE';
  }
}

/** The standard output of this process. Text that cannot be written ends the process; for bytes, the promise rejects. */
export function standardOutput(): Required<Pick<Io, 'out' | 'outBytes'>> & { sync(): void } {
  // Without `bigint`, Node remembers that the last file was a pipe, and its module loader then stops following links.
  return fstatSync(1, { bigint: true }).isFile() ? fileOutput() : streamOutput();
}

/** Whether a sync has failed only because the file system does not offer it. */
export function isSyncUnsupported(error: unknown): boolean {
  return ['EINVAL', 'ENOTSUP', 'EPERM'].includes((error as NodeJS.ErrnoException).code ?? '');
}

function end(cause: unknown): never {
  const error = new OutputError(cause as Error);
  if (!error.isClosedPipe) process.stderr.write(`${error.message}\n`);
  process.exit(error.isClosedPipe ? 0 : 1);
}

/** On a disk that is nearly full, a write can take only a part of its bytes. `process.stdout` would drop the rest. */
function fileOutput(): ReturnType<typeof standardOutput> {
  let hasCopy = false;
  return {
    out(text) {
      try {
        writeFileSync(1, text);
      } catch (cause) {
        end(cause);
      }
    },
    async outBytes(bytes) {
      hasCopy = true;
      try {
        writeFileSync(1, bytes);
      } catch (cause) {
        throw new OutputError(cause as Error);
      }
    },
    // A network file system may report a full disk only now.
    sync() {
      try {
        if (hasCopy) fsyncSync(1);
      } catch (cause) {
        if (!isSyncUnsupported(cause)) end(cause);
      }
    },
  };
}

function streamOutput(): ReturnType<typeof standardOutput> {
  const { stdout } = process;
  let isReported = false;
  // The stream emits its error after the callback of the write.
  stdout.on('error', (cause) => isReported || end(cause));
  return {
    out: (text) => void stdout.write(text),
    outBytes: (bytes) =>
      new Promise((resolve, reject) => {
        stdout.write(bytes, (cause) => {
          if (!cause) return resolve();
          isReported = true;
          reject(new OutputError(cause));
        });
      }),
    sync() {},
  };
}
