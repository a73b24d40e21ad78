import type { StoreErrors } from '@raft/core/storage';
import { isDiskQuick } from './disk-probe.js';
import type { LoadedDriver } from './driver.js';
import { OpenFile, type SqliteFile } from './open-file.js';
import type { SqliteSettings } from './options.js';
import type { OpenRequest } from './thread/messages.js';
import { ThreadedFile } from './thread/threaded-file.js';

/** The worker thread that the settings and the disk call for, if any. */
async function startThread(
  { driver, module }: LoadedDriver,
  file: string,
  { workerThread, logger }: SqliteSettings,
  errors: StoreErrors,
): Promise<ThreadedFile | undefined> {
  if (module === undefined || workerThread === 'never') return undefined;
  if (workerThread === 'auto' && (await isDiskQuick(file))) return undefined;
  try {
    return await ThreadedFile.start(module, logger);
  } catch (cause) {
    const problem = `cannot run ${driver.name} in a worker thread`;
    if (workerThread === 'always') {
      throw errors.make('RAFT_INVALID_CONFIG', `${problem} (${cause}). Set workerThread to 'auto'`, { cause });
    }
    const remedy = "Allow worker threads, or set workerThread to 'never'";
    errors.warn(logger, `${problem}, so checkpoints block the event loop. ${remedy}`, cause);
    return undefined;
  }
}

/**
 * Opens the file in a worker thread or in this one. It stays there: a connection cannot move between threads, and closing
 * it would release the lock.
 */
export async function openFile(
  loaded: LoadedDriver,
  place: Omit<OpenRequest, 'settings'>,
  settings: SqliteSettings,
  errors: StoreErrors,
): Promise<SqliteFile> {
  const { driver: _, logger, ...fileSettings } = settings;
  const request = { ...place, settings: fileSettings };
  const threaded = await startThread(loaded, place.file, settings, errors);
  if (threaded !== undefined) return await threaded.open(request);
  return await OpenFile.open({ ...request, driver: loaded.driver, errors, logger, mayBlock: false });
}
