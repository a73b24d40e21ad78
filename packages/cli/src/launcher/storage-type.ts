import { storeTypesIn } from '@raft/core/storage';

/** The storage of a node with its data in `folder`: LevelDB if its data are there, or else SQLite. */
export function storageTypeFor(folder: string): 'sqlite' | 'level' {
  return storeTypesIn(folder)[0] === 'level' ? 'level' : 'sqlite';
}
