import { expect, it } from 'vitest';
import { storeErrors } from '../src/errors.js';

it.each([
  ['database is locked', { code: 'RAFT_STORAGE_UNAVAILABLE', details: { inUse: true } }],
  ['database or disk is full', { code: 'RAFT_STORAGE_UNAVAILABLE' }],
  ['database disk image is malformed', { code: 'RAFT_STORAGE_CORRUPT' }],
  ['disk I/O error', { code: 'RAFT_STORAGE_FAILED' }],
])("'%s' without a result code, as Deno throws it, is classified by its message", (message, expected) => {
  const error = Object.assign(new Error(message), { code: 'ERR_SQLITE_ERROR' });
  expect(storeErrors('raft.db').openFailed(error)).toMatchObject(expected);
});
