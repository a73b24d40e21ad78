import { statfsSync } from 'node:fs';
import { arch, cpus, loadavg, release, totalmem, type } from 'node:os';
import Database from 'better-sqlite3';

/** What Linux calls the file systems that are common below a database. @type {Record<number, string>} */
const fileSystems = {
  61267: 'ext4',
  1481003842: 'xfs',
  2435016766: 'btrfs',
  16914836: 'tmpfs',
  2035054128: 'overlayfs',
};

/**
 * Describes the machine that the results depend on.
 * @param {string} folder where the data were
 */
export function describeMachine(folder) {
  const magic = statfsSync(folder).type;
  return {
    cpu: cpus()[0]?.model ?? 'unknown',
    cores: cpus().length,
    memoryGiB: Math.round(totalmem() / 2 ** 30),
    system: `${type()} ${release()} ${arch()}`,
    fileSystem: fileSystems[magic] ?? `0x${magic.toString(16)}`,
    /** Over the minute before: what else the machine was doing. */
    loadBefore: loadavg()[0] ?? 0,
    node: process.versions.node,
    sqlite: sqliteVersion(),
  };
}

function sqliteVersion() {
  const database = new Database(':memory:');
  try {
    return String(database.prepare('SELECT sqlite_version()').pluck().get());
  } finally {
    database.close();
  }
}
