import { readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

/** The files of a directory, by their names. */
export type DiskImage = ReadonlyMap<string, Buffer>;

export function takeImage(directory: string): DiskImage {
  const names = readdirSync(directory).sort();
  return new Map(names.map((name) => [name, readFileSync(join(directory, name))]));
}

/**
 * Resets the directory to the image. The file `name` gets the given content instead, or is omitted if there is none.
 */
export function restoreImage(directory: string, image: DiskImage, name: string, content: Buffer | undefined): void {
  for (const found of readdirSync(directory)) rmSync(join(directory, found), { recursive: true });
  for (const [file, bytes] of new Map<string, Buffer | undefined>([...image, [name, content]])) {
    if (bytes !== undefined) writeFileSync(join(directory, file), bytes, { mode: 0o600 });
  }
}
