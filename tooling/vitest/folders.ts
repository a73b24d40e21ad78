import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

const folders: string[] = [];

/** An empty folder that is removed after the test file. */
export function newFolder(): string {
  folders.push(mkdtempSync(join(tmpdir(), 'raft-data-')));
  return folders.at(-1)!;
}

/** For after-each-file.ts. A hook in this module would only run for the first file of a worker that imports it. */
export function removeFolders(): void {
  for (const folder of folders.splice(0)) rmSync(folder, { recursive: true, force: true });
}

/** A new folder from which a program may create a store under a relative path. */
export function newProject(): string {
  const folder = newFolder();
  writeFileSync(join(folder, 'package.json'), '{}');
  return folder;
}
