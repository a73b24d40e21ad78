/** The life of a member of the SQLite example, whose database is synced only at a checkpoint. */
import assert from 'node:assert/strict';
import { existsSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { MemoryNetwork, memoryTransport } from '@raft/core';
import { adopt } from '../../../../examples/sqlite/dist/adopt.js';
import { databaseIn, restore, startMember } from '../../../../examples/sqlite/dist/member.js';
import { shop } from '../../../../examples/sqlite/dist/shop.js';
import { connect } from '../../../../examples/sqlite/dist/sqlite-machine.js';

/** @typedef {import('../../../../examples/sqlite/dist/member.js').Node} Node */

const stock = 1_000;
const timeoutMs = 60_000;

/** With no trailing log, what a checkpoint has failed to sync is lost. @param {string} disk @param {string} dir */
function settingsOf(disk, dir) {
  const self = { id: 'a', address: 'memory', port: 1 };
  const transport = memoryTransport({ network: new MemoryNetwork(), port: 1 });
  return { dir: join(disk, dir), self, peers: [self], options: { transport, trailingLogs: 0, diskReserveBytes: 0 } };
}

/** The nth order has the id n, however often it is sent. @param {Node} node @param {number} n */
async function order(node, n) {
  const session = { id: `order-${n}`, sequence: 1 };
  const { value } = await node.apply({ type: 'order', input: { sku: 'tea', quantity: 1 } }, { session, timeoutMs });
  assert.equal(Object(value).id, n);
}

/** @param {Node} node */
async function soldAt(node) {
  const { value } = await node.read({ type: 'product', input: { sku: 'tea' } }, { timeoutMs });
  return value === null ? null : stock - Object(value).stock;
}

/** @type {import('../subject.mjs').Subject<{ step: string, dir: string, orders: number }>} */
export const subject = {
  async record(disk, report) {
    const [file, backup] = [join(tmpdir(), 'old.db'), join(tmpdir(), 'shop.backup')];
    const old = connect(file);
    old.exec(`${shop.migrations[0]}; INSERT INTO products VALUES ('tea', hex(randomblob(50000)), ${stock})`);
    old.close();
    let orders = 0;
    const write = async () => {
      for (let left = 3; left > 0; left--) {
        await order(member.node, ++orders);
        report({ orders });
      }
    };

    report({ step: 'adoption', dir: 'adopted/a', orders });
    await adopt(shop, file, settingsOf(disk, 'adopted/a'));
    report({ step: 'writes' });
    let member = await startMember(shop, settingsOf(disk, 'adopted/a'));
    await write();
    report({ step: 'checkpoint' });
    await member.node.snapshot();
    await write();
    report({ step: 'copy' });
    await writeFile(backup, member.node.backup());
    const saved = orders;
    await write();
    await member.stop();
    orders = saved;
    report({ step: 'restore', dir: 'restored/a', orders });
    await restore(backup, settingsOf(disk, 'restored/a'));
    report({ step: 'start after the restore' });
    member = await startMember(shop, settingsOf(disk, 'restored/a'));
    await write();
    await member.node.snapshot();
    await member.stop();
  },

  async check(disk, { step, dir, orders }) {
    const settings = settingsOf(disk, dir);
    if (step === 'adoption' && !existsSync(settings.dir)) return;
    const { node, stop } = await startMember(shop, settings);
    try {
      const sold = await soldAt(node);
      if (step === 'restore' && sold === null) return;
      assert.ok(sold === orders || sold === orders + 1, `${orders} orders were acknowledged, and ${sold} are left`);
      assert.ok(node.latestSnapshot !== null, 'a new member would get only the log');
      for (let n = 1; n <= orders + 1; n++) await order(node, n);
      assert.equal(await soldAt(node), orders + 1);
    } finally {
      await stop();
    }
    const { sql, close } = connect(databaseIn(settings.dir));
    const findings = sql('PRAGMA integrity_check');
    close();
    assert.deepEqual(findings, [{ integrity_check: 'ok' }]);
  },
};
