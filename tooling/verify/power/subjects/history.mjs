/** The history in `backup.directory`, and the restore of a moment from it. */
import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { silentLogger } from '@raft/core';
import { joinCluster, openBackup } from '@raft/node';
import { raft } from '../command.mjs';
import { quickElection } from '../store.mjs';

/**
 * @typedef {{ before: number, keys: number }} Moment The map has the first `keys` keys before the entry `before`.
 * @typedef {{ step: string, durable?: Moment, latest?: Moment }} State
 */

/** It cannot be compressed away, and spans several blocks. @param {number} n */
const valueFor = (n) => createHash('shake256', { outputLength: 6_000 }).update(`${n}`).digest('hex');
const patient = { storage: { disk_reserve: 0 }, advanced: { disk_stall_timeout: '60s', loop_stall_timeout: '60s' } };

/** @param {string} dir @param {object} [config] */
const start = (dir, config) =>
  joinCluster({
    dir,
    thread: false,
    logger: silentLogger,
    signal: AbortSignal.timeout(60_000),
    config: { ...patient, ...config },
  });

/** @param {string} disk @param {Moment} moment */
const restore = (disk, { before }) =>
  raft(['restore', join(disk, 'backups'), '--before', `${before}`, '--dir', join(disk, 'restored'), '--id', 'a', '-y']);

/** @param {import('@raft/kv').KvClient} kv @param {Moment} moment */
async function expectMoment(kv, { keys }) {
  const found = await Promise.all(Array.from({ length: keys + 1 }, async (_, n) => (await kv.get(`${n}`))?.value));
  const isRight = found.every((value, n) => value === (n < keys ? valueFor(n) : undefined));
  assert.ok(isRight, `the state is not the one with ${keys} keys`);
}

/** @param {string} disk @param {Moment} moment */
const open = (disk, { before }) => openBackup(join(disk, 'backups'), { before });

/** @type {import('../subject.mjs').Subject<State>} */
export const subject = {
  async record(disk, report) {
    // The member is on another file system, where its syncs cannot stand in for missing ones. Its history is small enough to
    // begin new files and remove old ones.
    const dir = join(tmpdir(), 'member-with-history');
    const config = { backup: { directory: join(disk, 'backups'), history_size: '128KiB' } };
    let keys = 0;
    /** @type {Moment[]} */
    const moments = [];
    const write = async (/** @type {number} */ rounds) => {
      for (let round = 0; round < rounds; round++) {
        for (const end = keys + 2; keys < end; keys++) await member.kv.set(`${keys}`, valueFor(keys));
        const latest = { before: (await member.barrier()) + 1, keys };
        report({ latest });
        for (
          let tries = 0;
          !(await open(disk, latest).then(
            (past) => past[Symbol.asyncDispose]().then(() => true),
            () => false,
          ));
          tries++
        ) {
          assert.ok(tries < 100, 'the history does not follow the log');
          await sleep(500);
        }
        // The member syncs before it writes more, so a moment is durable once a later one can be read.
        const durable = moments.at(-1);
        if (durable !== undefined) report({ durable });
        moments.push(latest);
      }
    };

    report({ step: 'writes' });
    let member = await start(dir, config);
    await write(8);
    report({ step: 'restart' });
    await member.stop();
    member = await start(dir, config);
    await write(3);
    await member.stop();
    const durable = /** @type {Moment} */ (moments.at(-2));
    report({ step: 'restore', durable });
    await restore(disk, durable);
    report({ step: 'start after the restore' });
    await (await start(join(disk, 'restored'))).stop();
  },

  async check(disk, { step, durable, latest }) {
    if (durable === undefined || latest === undefined) return;
    await using past = await open(disk, durable);
    await expectMoment(past.kv, durable);
    // A moment that may not have been synced is right, or is refused.
    await using recent = await open(disk, latest).catch((error) => {
      assert.equal(error.code, 'RAFT_VALIDATION');
      return null;
    });
    if (recent) await expectMoment(recent.kv, latest);
    if (!step.includes('restore')) return;
    // A restore that was complete before the cut is rejected. The start then shows that it was.
    if (step === 'restore') await restore(disk, durable).catch(() => {});
    await using member = await start(join(disk, 'restored'), { raft: quickElection });
    await expectMoment(member.kv, durable);
  },
};
