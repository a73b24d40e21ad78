import { storeSubject } from '../store.mjs';

// A small buffer makes new logs and tables frequent.
export const subject = storeSubject({ type: 'level', level: { write_buffer: '64KiB' } });
