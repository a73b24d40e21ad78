import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { ConfiguredStorage } from '@raft/config';
import { RaftError } from '@raft/core';
import { restoreMarker } from '@raft/core/storage';
import type { Terminal } from './output/terminal.js';

/** Call after a restore or recovery. That has succeeded by then, so a failure here is only a note. */
export async function markRestored({ path, config }: ConfiguredStorage, io: Terminal): Promise<void> {
  if (path === undefined) return;
  try {
    await writeFile(join(config.storage.path, restoreMarker), '', { flag: 'wx', mode: 0o600 });
  } catch (error) {
    if (Object(error).code === 'EEXIST') return;
    io.noteLine(`a member whose store is given in code will not notice these data: ${RaftError.from(error).message}`);
  }
}
