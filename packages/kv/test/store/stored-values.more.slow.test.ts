import { describe, expect, it } from 'vitest';
import { KvCluster } from '../../../../tooling/vitest/kv-cluster.ts';
import { bytesOf } from '../../../../tooling/vitest/kv-machine.ts';
import { LoneMap, set, times } from '../../../../tooling/vitest/lone-map.ts';
import { after } from '../../../../tooling/vitest/virtual-clock.ts';
import { bytesOfText, readEtcd, textOfBytes, writeEtcd } from '../../src/etcd/index.ts';
import { KvStateMachine } from '../../src/index.ts';

const MiB = 1024 * 1024;
const document = { marker: 'größe "✓"\n', list: times(1_000, (i) => i) };
const bounds = { minModified: 0, maxModified: 0, minCreated: 0, maxCreated: 0 };
const range = {
  op: 'range',
  key: 'k',
  end: 'l',
  limit: 0,
  revision: 0,
  order: 'none',
  sortBy: 'key',
  keysOnly: false,
  countOnly: false,
  ...bounds,
};

describe('a large value', () => {
  it.each(['k', 'größe/✓', 'a"b', 'a\\', 'a\n', '_coordination/queue/q/x'])(
    'under the key %j gives the same state in KvStateMachine and in a subclass, whose apply gets the parsed command',
    async (key) => {
      const commands = [];
      class Subclass extends KvStateMachine {
        apply(entry) {
          commands.push({ ...entry.command });
          return super.apply(entry);
        }
      }
      await using cluster = new KvCluster(['a', 'b']);
      const machines = [new KvStateMachine(), new Subclass()];
      await Promise.all(['a', 'b'].map((id, i) => cluster.start(id, machines[i])));
      await after(3_000);
      await cluster.nodes.get('a').apply({ type: 'set', key, value: document });
      await after(200);
      expect(commands.at(-1)).toEqual({ type: 'set', key, value: document });
      expect(machines[0].query({ type: 'get', key }).value).toEqual(document);
      expect(machines[0].digest()).toBe(machines[1].digest());
    },
  );
});

it('binary values have no base64 overhead in commands or snapshots, and an etcd put of 1.5 MiB succeeds', async () => {
  await using cluster = await KvCluster.start();
  const [id] = cluster.followers;
  const [kv, node] = [cluster.kv(id), cluster.nodes.get(id)];
  const [native, etcd] = [Buffer.alloc(MiB - 1_000, 0xfe), Buffer.alloc(1.5 * MiB, 0xfd)];
  await kv.set('native', native);
  await writeEtcd(node, { op: 'put', key: 'k', text: textOfBytes(etcd), lease: '', previous: false });
  await expect(kv.set('native', Buffer.alloc(MiB))).rejects.toMatchObject({ code: 'RAFT_COMMAND_TOO_LARGE' });
  expect((await kv.txn({ if: [{ key: 'native', value: native }] })).ok).toBe(true);
  expect((await cluster.kv(cluster.leader).get('k')).value.equals(etcd)).toBe(true);
  expect(bytesOfText((await readEtcd(node, range)).value.pairs[0].text).equals(etcd)).toBe(true);
  expect((await bytesOf(cluster.machines.get(id).snapshot())).length).toBeLessThan(2.5 * MiB);
});

it('a read of 12,000 keys yields several times, and its result is not affected by writes in between', async () => {
  const { kv, machine } = new LoneMap();
  for (let i = 0; i < 12; i++) await kv.txn({ then: times(1_000, (j) => set(`k${i}/${j}`, j)) });
  const request = { ...range, order: 'descending', sortBy: 'text' };
  const expected = machine.query({ type: 'etcd', request });
  const slices = machine.queryInSlices({ type: 'etcd', request });
  let [next, pauses] = [slices.next(), 0];
  for (; !next.done; next = slices.next())
    await kv.txn({ then: [{ type: 'deleteRange', prefix: `k${pauses++}/` }, set('kk')] });
  expect(JSON.stringify(next.value)).toBe(JSON.stringify(expected));
  expect(pauses).toBeGreaterThan(5);
});
