/** The life of a member on an embedded store. */
import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { silentLogger } from '@raft/core';
import { joinCluster } from '@raft/node';
import { raft } from './command.mjs';

/**
 * @typedef {{ step: string, dir: string, written: number, keys: [string, ...string[]] }} State
 * @typedef {NonNullable<import('@raft/config').Config['storage']>} Storage
 */

export const quickElection = { heartbeat_interval: '10ms', election_timeout_min: '50ms', election_timeout_max: '80ms' };
const [oldKey, newKey] = ['a'.repeat(64), 'b'.repeat(64)];
/** Some values span several blocks, and none can be compressed away. @param {number} n */
const valueFor = (n) =>
  createHash('shake256', { outputLength: n % 4 ? 20 : 12_000 })
    .update(`${n}`)
    .digest('hex');

/** @param {Storage} storage @param {State} state */
const configOf = (storage, { keys: [key, ...previous] }) => ({
  storage: { disk_reserve: 0, ...storage },
  security: { enable_encryption: true, encryption_key: key, previous_encryption_keys: previous },
  advanced: { disk_stall_timeout: '60s', loop_stall_timeout: '60s' },
});

/** @param {Storage} storage @param {string} disk @param {State} state @param {object} tuning */
function start(storage, disk, state, tuning) {
  const config = { ...configOf(storage, state), raft: tuning };
  const signal = AbortSignal.timeout(60_000);
  return joinCluster({ dir: join(disk, state.dir), thread: false, logger: silentLogger, config, signal });
}

/** @param {Storage} storage @param {string} disk @param {(changes: Partial<State>) => void} report */
async function record(storage, disk, report) {
  /** @type {State} */
  const state = { step: 'first start', dir: 'new/data', written: 0, keys: [oldKey] };
  const update = (/** @type {Partial<State>} */ changes) => {
    Object.assign(state, changes);
    report(changes);
  };
  const open = () => start(storage, disk, state, { trailing_logs: 5, snapshot_chunk_size: '32KiB' });
  const write = async (/** @type {number} */ count) => {
    for (let left = count; left > 0; left--) {
      await member.kv.set(`${state.written}`, valueFor(state.written));
      update({ written: state.written + 1 });
    }
  };
  const [file, backup] = [join(tmpdir(), 'node.json'), join(tmpdir(), 'store.backup')];
  const offline = async (/** @type {string[]} */ ...args) => {
    const config = configOf({ ...storage, path: join(disk, state.dir) }, state);
    await writeFile(file, JSON.stringify({ node_id: 'a', peers: ['a=127.0.0.1:7000'], ...config }));
    await raft([...args, '-c', file, '--yes']);
  };

  report(state);
  let member = await open();
  update({ step: 'writes' });
  await write(16);
  if (storage.sync_writes === false) return member.stop();
  update({ step: 'snapshot' });
  await Promise.all([member.snapshot(), write(5)]);
  update({ step: 'restart' });
  await member.stop();
  member = await open();
  await write(2);
  await writeFile(backup, member.backup());
  await member.stop();
  update({ step: 'new key', keys: [newKey, oldKey] });
  await offline('storage', 'rekey');
  update({ step: 'compaction', keys: [newKey] });
  await offline('storage', 'compact');
  update({ step: 'restore', dir: 'restored/data' });
  await offline('restore', backup);
  update({ step: 'start after the restore' });
  member = await open();
  await write(1);
  await member.stop();
}

/** @param {Storage} storage @param {string} disk @param {State} state */
async function check(storage, disk, state) {
  const { kv, stop } = await start(storage, disk, state, quickElection);
  try {
    await kv.set('after the cut', true);
    const records = await Promise.all(Array.from({ length: state.written }, (_, n) => kv.get(`${n}`)));
    // A restore that has not reported success leaves all or nothing.
    if (state.step === 'restore' && records.every((found) => !found)) return;
    assert.ok(
      records.every((found, n) => found?.value === valueFor(n)),
      'acknowledged writes are lost',
    );
  } finally {
    await stop();
  }
}

/** @param {Storage} storage @returns {import('./subject.mjs').Subject<State>} */
export const storeSubject = (storage) => ({ record: record.bind(null, storage), check: check.bind(null, storage) });
