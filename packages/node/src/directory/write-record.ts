/** Apart from `record.ts`, because the application's thread loads that, and nothing of `@raft/core`. */
import { mkdirSync } from 'node:fs';
import { replaceDurably } from '@raft/core/storage';
import type { Profile } from './profile.js';
import { readRecord, recordFileOf } from './record.js';

/** Call it only while holding the lock of the store. */
export function writeRecord(dir: string, profile: Profile): void {
  if (JSON.stringify(readRecord(dir)) === JSON.stringify(profile)) return;
  mkdirSync(dir, { recursive: true, mode: 0o700 });
  const file = recordFileOf(dir);
  replaceDurably(file, `${JSON.stringify(profile, null, 2)}\n`, `${file}.part`, 0o600);
}
