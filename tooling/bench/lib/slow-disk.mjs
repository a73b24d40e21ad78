import { spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { root } from '../../scripts/lib/workspace.mjs';

const source = fileURLToPath(new URL('slow-disk.c', import.meta.url));

/** Why no slow disk can be had here; undefined when it can. */
export function whyNoSlowDisk() {
  if (process.platform !== 'linux') return 'a slow disk needs Linux';
  return spawnSync('cc', ['--version']).status === 0 ? undefined : 'a slow disk needs cc (apt-get install gcc)';
}

/** The path of the library, which is compiled once for each version of its source. */
function compiled() {
  const version = createHash('sha256').update(readFileSync(source)).digest('hex').slice(0, 12);
  const library = join(root, '.cache', 'bench', `slow-disk-${version}.so`);
  if (existsSync(library)) return library;
  const missing = whyNoSlowDisk();
  if (missing !== undefined) throw new Error(missing);
  mkdirSync(dirname(library), { recursive: true });
  const draft = `${library}.${process.pid}`;
  const args = ['-O2', '-shared', '-fPIC', '-o', draft, source, '-ldl'];
  const { status, stderr } = spawnSync('cc', args, { encoding: 'utf8' });
  if (status !== 0) throw new Error(`cannot compile ${source}: ${stderr}`);
  renameSync(draft, library);
  return library;
}

/** Controls the syncs of the processes that are started with `env`. Go programs bypass it: they do not use the C library. */
export class SlowDisk {
  #control;

  /** At first the disk is as it is. @param {string} folder for the control file */
  constructor(folder) {
    mkdirSync(folder, { recursive: true });
    this.#control = join(folder, 'slow-disk');
    writeFileSync(this.#control, new Int32Array(2));
    this.env = { LD_PRELOAD: compiled(), SLOW_DISK_CONTROL: this.#control };
  }

  /** Adds this time to each sync, and ends a stall or failure. @param {number} ms */
  delay(ms) {
    this.#set(Math.round(1_000 * ms), 0);
  }

  /** No sync returns until `delay` is called. */
  stall() {
    this.#set(-1, 0);
  }

  /** Each sync fails until `delay` is called. @param {number} errno */
  fail(errno) {
    this.#set(0, errno);
  }

  /** @param {number} micros @param {number} errno */
  #set(micros, errno) {
    writeFileSync(this.#control, Int32Array.of(micros, errno), { flag: 'r+' });
  }
}
