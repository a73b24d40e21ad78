import { storeSubject } from '../store.mjs';

// Shows that the cuts do lose what was not synced.
export const subject = { ...storeSubject({ type: 'sqlite', sync_writes: false }), mustFailWith: /writes are lost/ };
