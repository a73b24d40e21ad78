import { KvClient, KvStateMachine } from '@raft/kv';
import { expect, it } from 'vitest';
import { KvCluster } from '../../../tooling/vitest/kv-cluster.ts';
import { after, clock } from '../../../tooling/vitest/virtual-clock.ts';
import { queue, rateLimit, withLock } from '../src/index.ts';

const locking = (kv) => withLock(kv, 'l', () => {});
const pushing = (kv) => Promise.all([1, 2, 3].map((value) => queue(kv, 'q').push(value)));

it('all recipes, namespaces and wrappers of a client share one request for the version', async () => {
  await using cluster = await KvCluster.start(['a']);
  const node = cluster.connection();
  let requests = 0;
  const read = (query, options) => {
    if (query.read === 'version') requests++;
    return node.read(query, options);
  };
  const kv = new KvClient({ apply: node.apply.bind(node), read }, { clock });
  const wrapper = new Proxy(kv, { get: (_, name) => kv[name]?.bind?.(kv) ?? kv[name] });
  for (const client of [kv.namespace('a/'), kv, wrapper]) {
    await locking(client);
    await pushing(client);
    await rateLimit(client, 'r', { limit: 9, windowMs: 1_000 });
  }
  expect(requests).toBe(1);
});

it.each([locking, pushing])(
  "after a restore to a lower application version, a client's first call fails as unsupported, and its next call succeeds: %o",
  async (use) => {
    const machine = (version) => Object.assign(new KvStateMachine(), { version });
    await using cluster = await KvCluster.start(['a']);
    await using restored = await KvCluster.start(['a'], () => ({ stateMachine: machine(4) }));
    let node = cluster.connection();
    const kv = new KvClient({ apply: (command) => node.apply(command), read: (query) => node.read(query) }, { clock });
    await use(kv);
    node = restored.connection();
    await expect(use(kv)).rejects.toMatchObject({ code: 'RAFT_UNSUPPORTED_VERSION' });
    await after(100);
    await use(kv);
  },
);
