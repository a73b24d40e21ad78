export { storageChild } from './child.js';
export { storageConformance } from './conformance.js';
export { type KillOptions, storageKillTest } from './kill.js';
export type { TestRunner } from './runner.js';
export type { ChildScript, StorageCapabilities, StorageLayout, StorageSubject } from './subject.js';
export { storageSyncTest } from './sync-trace.js';
