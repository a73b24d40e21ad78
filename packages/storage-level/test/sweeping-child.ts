import { levelStorage } from '@raft/storage-level';
import { storageChild } from '@raft/testing/storage';
import { ClassicLevel } from 'classic-level';

// Each deleted range seems large, so the store sweeps all the time.
ClassicLevel.prototype.approximateSize = async () => 2 ** 26;

await storageChild(levelStorage({ path: process.argv[2] }));
