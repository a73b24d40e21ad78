/** The program that the storage kit starts, traces and kills. */
import { storageChild } from '@raft/testing/storage';
import { FileStorage } from '../storage/file-storage.js';

await storageChild(new FileStorage(process.argv[2]!));
