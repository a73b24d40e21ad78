export type RecipeKind =
  | 'lock'
  | 'read-write-lock'
  | 'semaphore'
  | 'semaphore-permits'
  | 'election'
  | 'counter'
  | 'rate'
  | 'queue'
  | 'cron'
  | 'node-cron';
