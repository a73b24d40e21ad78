/** The empty file that says that a directory's member last ran on a store that is given in code. */

import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

export const unusedMarkerOf = (dir: string): string => join(dir, 'raft.unused');

export function markStore(dir: string, { isUnused }: { readonly isUnused: boolean }): void {
  if (isUnused) writeFileSync(unusedMarkerOf(dir), '', { flag: 'a', mode: 0o600 });
  else rmSync(unusedMarkerOf(dir), { force: true });
}
