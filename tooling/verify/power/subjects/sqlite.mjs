import { storeSubject } from '../store.mjs';

// A small log makes checkpoints frequent.
export const subject = storeSubject({ type: 'sqlite', sqlite: { wal_checkpoint_size: '128KiB' } });
