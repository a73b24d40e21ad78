/** Processes share a member, which passes on with its data and locks after a graceful stop and after a kill. */
import assert from 'node:assert/strict';
import { lock, tryLock } from '@raft/coordination';
import { joinCluster } from '@raft/node';
import { joined } from './processes.mjs';

const dir = 'shared données'.padEnd(110, 'x');
const first = await joined(dir);
const { kv, stop } = await joinCluster({ dir });
// The newest process is the successor. Windows ignores the case of a path.
const second = await joined(dir.replace('shared', 'SHARED'));
const held = await lock(kv, 'report', { ttlMs: 600_000 });
const large = 'é'.repeat(400_000);
await kv.set('large', large);

first.child.send('stop');
await first.succeeds();
await kv.set('small', 1);
await second.kill();

assert.ok((await kv.get('large'))?.value === large);
assert.equal((await kv.get('small'))?.value, 1);
assert.ok(held.isHeld());
assert.equal(await tryLock(kv, 'report'), null);
await held.release();
await stop();
