/** What the kit runs in processes of its own: a store over the folder that the arguments name. */
import { storageChild } from '@raft/testing/storage';
import { stores } from './stores.mjs';

const [name, folder] = /** @type {[keyof typeof stores, string]} */ (process.argv.slice(2));
await storageChild(stores[name](folder));
