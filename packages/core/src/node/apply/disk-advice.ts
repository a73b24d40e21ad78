import { RaftError } from '@raft/base';

/** The error codes with which Node, better-sqlite3 and LevelDB report a full or failing disk. */
const diskCodes = /^(ENOSPC|EDQUOT|EFBIG|EIO|EROFS|SQLITE_FULL|SQLITE_IOERR\w*|LEVEL_IO_ERROR)$/;
/** `SQLITE_IOERR` and `SQLITE_FULL`, as `node:sqlite` reports them. */
const sqliteNumbers = [10, 13];
/** How many errors of a `cause` chain are inspected. The limit is needed because the chain can be circular. */
const maxCauses = 8;

/**
 * Advice for the operator if the state machine's error comes from its disk; otherwise undefined. The usual advice does
 * not apply then: the code is not at fault, and skipping the entry would make this member's state differ from the
 * others'.
 */
export function diskAdvice(error: unknown): string | undefined {
  for (let depth = 0, next = error; depth < maxCauses && next instanceof Object; depth++) {
    const { code, errcode, cause } = next as { code?: unknown; errcode?: number; cause?: unknown };
    const isSqlite = code === 'ERR_SQLITE_ERROR' && sqliteNumbers.includes(Number(errcode) & 0xff);
    if (isSqlite || (typeof code === 'string' && diskCodes.test(code))) {
      return 'its disk is full or failing. Free some space, also for temporary files, and start it again. If the disk is faulty, copy its data elsewhere, and replace the member while the others have a quorum: see docs/guides/database.md#when-a-member-stops';
    }
    next = cause;
  }
  return undefined;
}

/** Adds `diskAdvice` to a disk error that is not yet a `RaftError`, such as one that `restore` has thrown. */
export function withDiskAdvice(error: unknown): unknown {
  const advice = error instanceof RaftError ? undefined : diskAdvice(error);
  if (advice === undefined) return error;
  const message = `the state machine failed: ${RaftError.from(error).message}. The node has stopped; ${advice}`;
  return new RaftError('RAFT_STATE_MACHINE_FAILED', message, { cause: error });
}

/** Makes a call of the state machine during the start, where a plain error would be blamed on the storage. */
export async function callAtStart<T>(call: () => T | Promise<T>): Promise<T> {
  try {
    return await call();
  } catch (error) {
    throw RaftError.from(withDiskAdvice(error), 'RAFT_STATE_MACHINE_FAILED');
  }
}
