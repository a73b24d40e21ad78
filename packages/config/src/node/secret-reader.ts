import type { Stats } from 'node:fs';
import { stat } from 'node:fs/promises';
import { readSecret } from '../sources/secret-files.js';
import { TextError } from '../syntax/limits.js';
import { mask } from '../values/secret.js';

/** The text of a file, or what is wrong with it. */
export type Reading =
  { readonly text: string; readonly problem?: undefined } | { readonly text?: undefined; readonly problem: string };

interface Version {
  readonly stamp: string | undefined;
  readonly firstSeenAt: number;
  readonly reading: Reading;
  /** Whether every later write will change the stamp. */
  readonly isFinal: boolean;
}

/** The coarsest resolution of a file system's times. Two writes within it can leave the same stamp. */
const timeResolutionMs = 2_000;

/** Reads the files of secrets repeatedly, and skips those that cannot have changed. */
export class SecretReader {
  #versions: ReadonlyMap<string, Version> = new Map();

  /** The readings, by file. A pipe, as from a shell's `<(…)`, is left out, because it gives its secret only once. */
  async read(files: readonly string[]): Promise<Map<string, Reading>> {
    const distinct = [...new Set(files)];
    const stats = await Promise.all(distinct.map((file) => stat(file).catch(() => undefined)));
    const versions = new Map<string, Version>();
    for (const [index, file] of distinct.entries()) {
      const found = stats[index];
      if (found !== undefined && !found.isFile() && !found.isDirectory()) continue;
      versions.set(file, await this.#versionOf(file, found && stampOf(found)));
    }
    this.#versions = versions;
    return new Map([...versions].map(([file, { reading }]) => [file, reading]));
  }

  async #versionOf(file: string, stamp: string | undefined): Promise<Version> {
    const last = this.#versions.get(file);
    const same = stamp !== undefined && last?.stamp === stamp ? last : undefined;
    if (same?.isFinal) return same;
    const now = performance.now();
    const firstSeenAt = same?.firstSeenAt ?? now;
    const reading = await readingOf(file);
    // A failed read may succeed later although the file is the same.
    const isFinal = reading.text !== undefined && now - firstSeenAt >= timeResolutionMs;
    return { stamp, firstSeenAt, reading, isFinal };
  }
}

/** `stat` follows links, so the inode shows a swapped one. The change time shows a copy that keeps the old times. */
const stampOf = ({ dev, ino, size, mtimeMs, ctimeMs }: Stats): string => [dev, ino, size, mtimeMs, ctimeMs].join();

async function readingOf(file: string): Promise<Reading> {
  try {
    const text = await readSecret(file);
    return text === mask ? { problem: `is masked as ${mask}: write the secret itself into it` } : { text };
  } catch (error) {
    if (!(error instanceof TextError)) throw error;
    return { problem: error.message };
  }
}
