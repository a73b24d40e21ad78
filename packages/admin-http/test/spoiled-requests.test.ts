// @module-tag variant

import { expect, it } from 'vitest';
import { KvCluster } from '../../../tooling/vitest/kv-cluster.ts';
import { spoilEachField, whole } from '../../../tooling/vitest/spoil.ts';
import { standIn } from '../../../tooling/vitest/stand-in.ts';
import { routes } from '../src/routes/index.js';
import { apiOf } from './support/single-node.js';

const set = whole({ type: 'set', key: 'k', value: 1 });
const guarded = { expected_index: undefined, dry_run: true };
const member = { node_id: 'b', address: 'memory', port: 98, ...guarded };
const probe = { query: { verbose: '', exclude: 'storage' } };

/** A valid request of each route that takes any input, for the leader `a`. An undefined field is absent until it is spoiled. */
const requests = {
  'GET /livez': probe,
  'GET /readyz': probe,
  'GET /health/detailed': { query: { latest: 'true' } },
  'GET /nodes/{id}': { id: 'a' },
  'GET /metrics': { query: { format: 'json' } },
  'GET /log': { query: { from: 1, limit: 5 } },
  'GET /events': { query: { recent: 5, follow: 'false' } },
  'GET /cluster/log/{id}': { id: 'b' },
  'GET /backup': { query: { consistency: 'local' } },
  'POST /watch': { body: { query: { prefix: '' }, from: 1 } },
  'POST /nodes/add': { body: { ...member, node_id: 'x', port: 9, learner: true, wait: false } },
  'POST /nodes/remove': { body: { node_id: 'x', ...guarded } },
  'POST /nodes/update': { body: member },
  'POST /nodes/replace': { body: { ...member, wait: false } },
  'POST /nodes/promote': { body: { node_id: 'b', ...guarded, wait: false } },
  'POST /nodes/demote': { body: { node_id: 'b', ...guarded } },
  'POST /leadership/transfer': { body: { target_node_id: 'a', expected_leader: 'a' } },
  'POST /leadership/stepdown': { body: { expected_leader: 'a' } },
  'POST /apply': {
    body: { command: set, command_base64: undefined, type: undefined, payload: undefined, session: 's', sequence: 1 },
  },
  'POST /barrier': { body: {} },
  'POST /read': {
    body: { query: { type: 'get', key: 'k' }, query_base64: undefined, consistency: 'bounded', max_staleness: 500 },
  },
  'POST /snapshot': { body: {} },
};

const fieldsOf = (object = {}) => Object.keys(object).sort();
/** A value as a caller would write it in a URL. */
const textOf = (value) => (typeof value === 'string' ? value : (JSON.stringify(value) ?? '')).toWellFormed();

it('the table has every field of every route', () => {
  for (const { method, path, query, body } of routes) {
    const given = requests[`${method} ${path}`] ?? {};
    expect([path, 'id' in given, 'body' in given]).toEqual([path, path.includes('{'), body !== undefined]);
    expect([path, fieldsOf(given.query), fieldsOf(given.body)]).toEqual([
      path,
      fieldsOf(query?.shape),
      fieldsOf(body?.shape),
    ]);
  }
});

it.each(Object.keys(requests))('a wrong field in %s fails only its request, and not with 500', async (route) => {
  await using cluster = await KvCluster.start(/nodes\/|cluster|leadership/.test(route) ? ['a', 'b'] : ['a']);
  const node = cluster.nodes.get('a');
  if (!node.isLeader) await node.transferLeadership('a');
  await node.apply(set);
  await using _ = await standIn(cluster.network, { id: 'x', port: 9 });
  const { api } = apiOf(node);
  const [method, path] = route.split(' ');
  let sessions = 0;

  async function send({ id, query, body, timeout }) {
    const url = new URL(`http://localhost/consensus${path.replace('{id}', encodeURIComponent(textOf(id)))}`);
    for (const [name, value] of Object.entries({ ...query, timeout })) {
      if (value !== undefined) url.searchParams.set(name, textOf(value));
    }
    const text = JSON.stringify(body)?.replace('"session":"s"', `"session":"s${sessions++}"`);
    const response = await api.fetch(new Request(url, { method, body: text }));
    const detail = response.ok ? await response.body?.cancel() : await response.text();
    expect(response.status, detail).not.toBe(500);
    for (const one of cluster.nodes.values()) expect(one.failure).toBe(null);
    return detail;
  }

  const valid = { ...requests[route], timeout: '100ms' };
  expect(await send(valid)).toBeUndefined();
  await spoilEachField(valid, (spoil) => send(spoil(valid)), { draws: 1 });
});
