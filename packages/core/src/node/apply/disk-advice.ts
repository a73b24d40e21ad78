import { RaftError } from '../../contracts/errors.js';

/** The codes of Node, better-sqlite3 and LevelDB for a disk that is full or fails. */
const diskCodes = /^(ENOSPC|EDQUOT|EFBIG|EIO|EROFS|SQLITE_FULL|SQLITE_IOERR\w*|LEVEL_IO_ERROR)$/;
/** `SQLITE_IOERR` and `SQLITE_FULL`, as `node:sqlite` reports them. */
const sqliteNumbers = [10, 13];
/** A chain of causes can be a cycle. */
const maxCauses = 8;

/**
 * The next step if the state machine's error comes from its disk; otherwise undefined. The code is not at fault then, and
 * skipping the entry would make this member differ from the others.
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

/** Adds that advice to an error that has none yet, such as one of `restore`. */
export function withDiskAdvice(error: unknown): unknown {
  const advice = error instanceof RaftError ? undefined : diskAdvice(error);
  if (advice === undefined) return error;
  const message = `the state machine failed: ${RaftError.from(error).message}. The node has stopped; ${advice}`;
  return new RaftError('RAFT_STATE_MACHINE_FAILED', message, { cause: error });
}
