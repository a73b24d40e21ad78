import { jsonCodec, jsonTextOf } from '@raft/core';
import { describe, expect, it, vi } from 'vitest';
import { directOnly } from '../../../../tooling/vitest/forms.ts';
import { KvCluster, take } from '../../../../tooling/vitest/kv-cluster.ts';
import { LoneMap, set, times } from '../../../../tooling/vitest/lone-map.ts';
import { after } from '../../../../tooling/vitest/virtual-clock.ts';
import { KvStateMachine } from '../../src/index.ts';

const document = { marker: 'größe "✓"\n', list: times(1_000, (i) => i) };

/** How often `work` parses the document. */
async function parses(work) {
  const parse = vi.spyOn(JSON, 'parse');
  try {
    await work();
    return parse.mock.calls.filter(([text]) => String(text).includes('"marker"')).length;
  } finally {
    parse.mockRestore();
  }
}

describe('a large value', () => {
  directOnly('a carrier parses its frames')(
    'is not parsed by any member when it is written, only by its reader',
    async () => {
      await using cluster = await KvCluster.start();
      const [id] = cluster.followers;
      const [kv, node] = [cluster.kv(id), cluster.nodes.get(id)];
      const written = await parses(async () => {
        await kv.set('k', document);
        await kv.txn({ then: [set('l', document, { ttlMs: 60_000 })] });
        await after(200);
      });
      const { value: page } = await node.read({ type: 'range' });
      const { events } = (await node.watch({ prefix: '' }, { from: 1 }).next()).value;
      let texts = [];
      const served = await parses(() => {
        texts = [page, events].map((answer) => jsonTextOf({ value: answer }));
      });
      expect(written).toBe(0);
      expect(served).toBe(0);
      expect(await parses(() => kv.get('k'))).toBe(1);
      expect(texts.map((text) => JSON.parse(text))).toEqual([page, events]);
      expect(page.entries.map(({ value }) => value)).toEqual([document, document]);
    },
  );

  it('is returned to each reader as a separate copy', async () => {
    const { kv, machine } = new LoneMap();
    await kv.set('k', document);
    const entry = machine.query({ type: 'get', key: 'k' });
    entry.value.list.length = 0;
    expect(JSON.parse(jsonTextOf({ value: entry })).value.list).toEqual([]);
    expect(await kv.get('k')).toStrictEqual({ key: 'k', value: document, version: entry.version });
  });

  it.each([
    [1, { type: 'set', key: 'k', value: document }],
    [1, { type: 'set', key: ',"value":', value: 'x'.repeat(200) }],
    [0, { value: document, type: 'set', key: 'k' }],
    [0, { type: 'cas', key: 'k', expect: { version: 0 }, value: document }],
  ])(
    'is unchanged in the command that changes() yields, and in the log entry as decoded by the JSON codec (%#)',
    async (form, command) => {
      await using cluster = await KvCluster.start(['a']);
      const node = cluster.nodes.get('a');
      const changes = node.changes();
      const { index } = await node.apply(command);
      expect((await take(changes, 1))[0]).toMatchObject({ command });
      const { data } = (await node.readLog({ from: index }))[0];
      expect(data[0]).toEqual(form);
      expect(jsonCodec().decode(data)).toEqual(command);
      await changes.return();
    },
  );

  it('stays plain JSON in the log while a member may be of an older release', async () => {
    const machine = new KvStateMachine();
    const command = { type: 'set', key: 'k', value: document };
    machine.onVersionChange({ index: 1, version: 2 });
    expect(machine.attachmentsOf(command)).toEqual([]);
    machine.onVersionChange({ index: 2, version: 3 });
    expect(machine.attachmentsOf(command)).toHaveLength(1);
  });

  it.each([
    { type: 'set', key: 'k', value: JSON.parse(`${'['.repeat(600)}${']'.repeat(600)}`) },
    { type: 'set', key: '', value: document },
    { type: 'set', key: 'k'.repeat(200), value: Object.assign([...document.list], { toJSON() {} }) },
    { type: 'set', key: 'k'.repeat(100_000), value: document },
    { type: 'txn', then: [set('k', '!'.repeat(2_000), { encoding: 'base64' })] },
    { type: 'etcd', request: { op: 'put', key: 'k', text: '{'.repeat(2_000), lease: '', previous: false } },
  ])('does not let an invalid command of the type $type bypass validation', async (command) => {
    await using cluster = await KvCluster.start(['a']);
    await expect(cluster.nodes.get('a').apply(command)).rejects.toMatchObject({ code: 'RAFT_COMMAND_REJECTED' });
  });
});

it("a subclass's own query is not bypassed", async () => {
  class Subclass extends KvStateMachine {
    query(query) {
      return query === 'size' ? this.size : super.query(query);
    }
  }
  await using cluster = new KvCluster(['a']);
  await cluster.start('a', new Subclass());
  await cluster.kv().set('k', 1);
  expect((await cluster.nodes.get('a').read('size')).value).toBe(1);
});
