import { storeSubject } from '../store.mjs';

export const subject = storeSubject({ type: 'rocksdb' });
