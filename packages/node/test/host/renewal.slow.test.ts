import { setTimeout as sleep } from 'node:timers/promises';
import { lock } from '@raft/coordination';
import { changeAccess, newUserToken } from '@raft/kv/access';
import { expect, it, onTestFinished } from 'vitest';
import { freePorts } from '../../../../tooling/processes/ports.mjs';
import { embeddedMember } from '../../../../tooling/vitest/embedded-member.mjs';
import { newFolder, program, quiet } from '../../../../tooling/vitest/member-setting.ts';
import { joinCluster } from '../../src/index.ts';

const ttlMs = 6_000;

async function startMembers(ids: string[], admin_api = {}) {
  const ports = await freePorts(2 * ids.length);
  const peers = ids.map((id) => `${id}=127.0.0.1:${ports.pop()}`);
  return Promise.all(
    ids.map(async (id, i) => {
      const member = await embeddedMember({
        id,
        peers,
        dir: newFolder(),
        adminPort: ports[i],
        config: { ...quiet, admin_api },
      });
      onTestFinished(() => member.stop({ graceful: false }));
      return { ...member, endpoints: `127.0.0.1:${ports[i]}` };
    }),
  );
}

it('renews 200 locks with at most one sync for ten renewals, which is 8 syncs a second', async () => {
  await using cluster = await joinCluster({ dir: newFolder(), config: quiet });
  const held = [];
  for (let i = 0; i < 200; i++) {
    held.push(await lock(cluster.kv, `partition-${i}`));
    await sleep(10);
  }
  const count = async () => {
    const metrics = await cluster.metrics();
    const sampleOf = (name) => Number(new RegExp(`^\\w+_${name}\\{.* (\\d+)$`, 'm').exec(metrics)[1]);
    return { syncs: sampleOf('storage_sync_seconds_count'), renewals: sampleOf('operations_total') };
  };
  const before = await count();
  await expect.poll(async () => (await count()).renewals - before.renewals, { interval: 1_000 }).toBeGreaterThan(800);
  const { syncs, renewals } = await count();
  expect(syncs - before.syncs).toBeLessThanOrEqual((renewals - before.renewals) / 10);
  await Promise.all(held.map((one) => one.release()));
});

it('keeps a lock while its token is rotated, and loses it when the last token is revoked', async () => {
  const [{ node, endpoints }] = await startMembers(['a'], { enable_auth: true, api_key: 'admin-'.repeat(7) });
  const tokens = [newUserToken(), newUserToken()];
  const user = 'app';
  await changeAccess(node, [
    { op: 'addUser', user },
    { op: 'grantRole', user, role: 'root' },
    ...tokens.map(({ hash }) => ({ op: 'addToken', user, hash })),
  ]);
  let [current] = tokens;
  await using replica = await joinCluster({ endpoints, token: () => current.token });
  const held = await lock(replica.kv, 'billing', { ttlMs });
  await sleep(ttlMs / 2);
  current = tokens[1];
  await changeAccess(node, [{ op: 'removeToken', user, id: tokens[0].id }]);
  await sleep(ttlMs);
  expect(held.isHeld()).toBe(true);
  await changeAccess(node, [{ op: 'removeToken', user, id: tokens[1].id }]);
  await expect.poll(() => held.signal.aborted, { timeout: 2 * ttlMs }).toBe(true);
});

it('renews a lock through other members when the only configured endpoint is gone', async () => {
  const [first] = await startMembers(['a', 'b', 'c']);
  await using replica = await joinCluster({ endpoints: first.endpoints });
  // The members learn each other's admin URLs in the background.
  await sleep(2_000);
  await first.stop();
  await using held = await lock(replica.kv, 'billing', { ttlMs });
  await sleep(ttlMs);
  expect(held.isHeld()).toBe(true);
});

it('lets a process with endpoints exit without stop once it has released its lock', async () => {
  const [{ endpoints }] = await startMembers(['a']);
  await using script = program(
    { endpoints },
    `const { kv } = await raft.joinCluster(options);
    const held = await recipes.lock(kv, 'billing', { ttlMs: ${ttlMs} });
    await held.release();
    setTimeout(() => process.exit(3), 20_000).unref();`,
  );
  expect(await script.exited).toMatchObject({ code: 0 });
});

it.each(['dir', 'endpoints'])(
  "keeps a lock with %s if the thread's clock began an hour after the application's, as on Bun and Deno",
  async (shape) => {
    const place = shape === 'dir' ? newFolder() : (await startMembers(['a']))[0].endpoints;
    // The thread runs no preloads.
    const preload = 'const { uptime } = process; process.uptime = () => uptime() + 3600';
    await using script = program(
      { [shape]: place },
      `const { kv } = await raft.joinCluster(options);
      const held = await recipes.lock(kv, 'billing', { ttlMs: 8_000 });
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 8_000);
      console.log('held:', held.isHeld());`,
      ['--import', `data:text/javascript,${encodeURIComponent(preload)}`],
    );
    await script.prints(/held: \w+/);
    expect(script.stdout).toContain('held: true');
  },
);
