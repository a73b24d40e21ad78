export type { RaftModuleOptions } from './connection.js';
export { RaftCron, RaftWorker, type RaftWorkerOptions } from './handlers.js';
export { RaftHealthIndicator, type RaftHealthResult } from './health.js';
export { currentLock, RaftLock } from './lock.js';
export { RaftModule, type RaftModuleAsyncOptions } from './module.js';
