export { type Counter, counter } from './counter.js';
export { cronSchedule, listSchedules } from './cron/controls.js';
export { cron } from './cron/cron.js';
export { type NodeCronCoordinator, nodeCronCoordinator } from './cron/node-cron.js';
export type {
  CronContext,
  CronControls,
  CronJob,
  CronOptions,
  CronRun,
  CronSchedule,
  CronStatus,
  CronSteps,
} from './cron/types.js';
export { campaign, type ElectOptions, elect, type Leader, leaderOf, watchLeader } from './locks/election.js';
export type { Held } from './locks/line.js';
export { type LockOptions, lock, type SemaphoreOptions, semaphore, tryLock, withLock } from './locks/lock.js';
export type { ReadWriteLockOptions } from './locks/read-write-lock.js';
export {
  listReadWriteLocks,
  type ReadWriteContender,
  type ReadWriteLock,
  readWriteLock,
} from './locks/read-write-lock.js';
export { UnrecoverableError } from './queue/errors.js';
export { listQueues, queue } from './queue/queue.js';
export type {
  CompletedJob,
  Job,
  JobInfo,
  JobListOptions,
  JobOptions,
  JobPage,
  JobSchedule,
  JobState,
  Queue,
  QueueCounts,
  QueueEvent,
  QueueLimits,
  QueueOptions,
  QueueOrdering,
  QueueRetention,
  QueueStatus,
  QueueWorker,
  RunningJob,
  ScheduleOptions,
  SchedulePage,
  WorkerInfo,
  WorkerSettings,
  WorkOptions,
} from './queue/types.js';
export { type RateLimitOptions, type RateLimitResult, rateLimit } from './rate-limit/rate-limit.js';
export type { WaitOptions } from './waiting.js';
