/** An ext4 disk whose writes and flushes qemu logs, and the states in which a power cut can leave it. */
import { execFileSync } from 'node:child_process';
import { closeSync, mkdirSync, openSync, readFileSync, rmSync, truncateSync, writeFileSync, writeSync } from 'node:fs';
import { join } from 'node:path';

/** @typedef {{ at: number, data: Buffer }} Write */

export const blockBytes = 4_096;
/** The guest writes its reports to a block behind the file system, which gives each its place in the log. */
export const reportAt = 64 * 2 ** 20;
const sectorBytes = 512;
const flags = { flush: 1, discard: 4 };

/** Runs a program, also one that only root has on its path. @param {string} file @param {string[]} args */
export function tool(file, ...args) {
  return execFileSync(file, args, { env: { PATH: `${process.env.PATH}:/usr/sbin` }, encoding: 'utf8', stdio: 'pipe' });
}

/** Makes an empty disk in `folder`, and returns its `-drive` option. @param {string} folder */
export function createDisk(folder) {
  mkdirSync(folder);
  const image = join(folder, 'guest.img');
  tool('mkfs.ext4', '-T', 'default', '-N', '512', '-E', 'lazy_itable_init=0', image, `${reportAt / 1_024}k`);
  tool('cp', '--sparse=always', image, join(folder, 'flushed.img'));
  truncateSync(image, reportAt + blockBytes);
  writeFileSync(join(folder, 'writes.log'), '');
  return `if=virtio,driver=blklogwrites,file.filename=${image},log.filename=${folder}/writes.log,log-sector-size=${sectorBytes}`;
}

/**
 * The writes between two flushes, with the last report of each step that ran in that time. The log has the format of
 * Linux's dm-log-writes.
 * @param {Buffer} log
 */
function* intervalsOf(log) {
  /** @type {Write[]} */
  let writes = [];
  /** @type {{ step: string }[]} */
  let states = [];
  for (let offset = sectorBytes; offset < log.length;) {
    const [sector = 0, sectors = 0, kind = 0] = [0, 8, 16].map((field) => Number(log.readBigUInt64LE(offset + field)));
    const at = sector * sectorBytes;
    const data = log.subarray(offset + sectorBytes).subarray(0, kind & flags.discard ? 0 : sectors * sectorBytes);
    offset += sectorBytes + data.length;
    if (at === reportAt) {
      const state = JSON.parse(String(data));
      states = [...states.filter(({ step }) => step !== state.step), state];
    } else {
      for (let i = 0; i < data.length; i += blockBytes)
        writes.push({ at: at + i, data: data.subarray(i, i + blockBytes) });
    }
    if (kind & flags.flush) {
      yield { writes, states };
      writes = [];
      states = states.slice(-1);
    }
  }
  yield { writes, states };
}

/** @param {string} image @param {Write[]} writes */
function apply(image, writes) {
  const descriptor = openSync(image, 'r+');
  for (const { at, data } of writes) writeSync(descriptor, data, 0, data.length, at);
  closeSync(descriptor);
}

/**
 * A cut just before each flush. `extract` copies the files that it leaves, after a replay of the journal.
 * @param {string} folder
 * @param {() => boolean} survives decides for each block that was written since the last flush
 */
export function* cutsOf(folder, survives) {
  const [flushed, cut] = [join(folder, 'flushed.img'), join(folder, 'cut.img')];
  const extract = (/** @type {string} */ target) => {
    rmSync(target, { recursive: true, force: true });
    mkdirSync(target, { recursive: true });
    tool('debugfs', '-R', `rdump / "${target}"`, cut);
  };
  for (const { writes, states } of intervalsOf(readFileSync(join(folder, 'writes.log')))) {
    if (states.length > 0) {
      tool('cp', flushed, cut);
      apply(cut, writes.filter(survives));
      tool('e2fsck', '-y', '-E', 'journal_only', cut);
      yield { states, extract };
    }
    apply(flushed, writes);
  }
}
