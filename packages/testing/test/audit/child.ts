import { storageChild } from '@raft/testing/storage';
import { fileStore } from './file-store.js';

const [directory = '', mistake] = process.argv.slice(2);
await storageChild(fileStore(directory, mistake));
