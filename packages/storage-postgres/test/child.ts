import { postgresStorage } from '@raft/storage-postgres';
import { storageChild } from '@raft/testing/storage';

const [dsn = '', schema = ''] = process.argv.slice(2);
// A writer waits for the lock, because the server notices with a delay that the one before was killed. The task `hold`
// follows no kill, and is usually meant to be refused.
const lockTimeoutMs = process.env.RAFT_STORAGE_TASK === 'hold' ? 3_000 : 15_000;
await storageChild(postgresStorage({ dsn, schema, lockTimeoutMs }));
