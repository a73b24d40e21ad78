import { vi } from 'vitest';
import { bytes } from './cluster.ts';
import { get, open, post } from './gateway.ts';
import { Requests } from './requests.ts';

const paths = {
  put: 'kv/put',
  range: 'kv/range',
  deleteRange: 'kv/deleterange',
  txn: 'kv/txn',
  leaseGrant: 'lease/grant',
  leaseRevoke: 'lease/revoke',
  leaseTimeToLive: 'lease/timetolive',
  leaseLeases: 'lease/leases',
};

/** Without what names the server or depends on time, and without the field `error`, which only some builds of etcd repeat. */
export function comparable(answer: unknown): unknown {
  return JSON.parse(JSON.stringify(answer), (name, value) => {
    if (['cluster_id', 'member_id', 'raft_term', 'token', 'hash'].includes(name)) return typeof value;
    if (name === 'error') return typeof value === 'string' ? undefined : { code: value.code, message: value.message };
    if (value?.grantedTTL) return { ...value, TTL: typeof value.TTL };
    return ['keys', 'leases'].includes(name) ? value.map((item) => JSON.stringify(item)).sort() : value;
  });
}

/** Requests to the HTTP side of a new, empty cluster. Yields each with its answer. */
export async function* gatewayConversation(url: string, randomCalls: number) {
  const step = async (path: string, request: unknown = {}) => ({
    path,
    request,
    answer: comparable(await post(url, path, request)),
  });
  yield* syntax(url, step);
  yield* streams(url, step);
  yield* recipes(url, step);
  const random = new Requests(4_099);
  for (let i = 0; i < randomCalls; i++) {
    const [, method, request] = random.call();
    const one = await step(paths[method], request);
    random.revision = Number(one.answer.body.header?.revision ?? random.revision);
    yield one;
  }
  yield await step('maintenance/hashkv');
  yield await step('kv/compaction', { revision: 5, physical: true });
  for (const revision of [3, 6, 99_999]) yield await step('maintenance/hashkv', { revision });
}

async function* syntax(url: string, step) {
  const pages = ['/health', '/health?serializable=true', '/livez?verbose', '/readyz', '/readyz/linearizable_read'];
  await step('kv/range', { key: bytes('wait for a leader') });
  for (const path of [...pages, '/v2/keys', '/v3/kv/range', '/v3alpha/kv/range']) {
    yield { path, answer: comparable(await get(url, path)) };
  }
  for (const request of [
    ['kv/put', { key: bytes('a'), value: bytes('1') }],
    ['/v3beta/kv/range', '{"key":"YQ","unknown":[{"}":"\\"{"}]}'],
    ['kv/range', ' {"key":"YQ==","rangeEnd":"_-8=","sortOrder":"DESCEND","limit":"3","revision":null} rest'],
    ['kv/range', ''],
    ['kv/range', '{"key":'],
    ['kv/range', { key: bytes('a'), revision: 99 }],
    ['kv/txn', { compare: [{ key: bytes('a'), target: 'CREATE', result: 'NOT_EQUAL', createRevision: 0 }] }],
    ['lease/grant', '{"TTL":600,"ID":7587869753311026695}'],
    ['kv/lease/timetolive', '{"ID": 7587869753311026695}'],
    ['kv/lease/revoke', { ID: 1 }],
    ['kv/lease/leases'],
    ['maintenance/alarm'],
    ['maintenance/alarm', { action: 'DEACTIVATE', alarm: 'NOSPACE' }],
    ['maintenance/defragment'],
    ['maintenance/hash'],
    ['maintenance/transfer-leadership', { targetID: 4 }],
    ['auth/authenticate', { name: 'app', password: 'secret' }],
    ['unknown'],
    ['/version'],
  ]) {
    yield await step(...request);
  }
  // The texts of these errors are those of the parser.
  for (const request of ['[]', 'null', '{"key":"!"}', '{"key":"YQ==","limit":1.5}', '{"key":"YQ==","keys_only":1}']) {
    const { answer } = await step('kv/range', request);
    yield { request, answer: [answer.status, answer.body.code] };
  }
}

async function* streams(url: string, step) {
  using renewals = open(url, 'lease/keepalive', '{"ID":7587869753311026695}\n{"ID":"1"}');
  yield { answer: comparable([await renewals.messages(2), (await renewals.done).status]) };
  using watch = open(url, 'watch', { create_request: { key: bytes('w'), prev_kv: true, watch_id: 7 } });
  await watch.messages(1);
  for (const [i, path] of ['kv/put', 'kv/put', 'kv/deleterange'].entries()) {
    yield await step(path, { key: bytes('w'), value: bytes(`\xff${i}`) });
    yield { answer: comparable(await watch.messages(i + 2)) };
  }
}

async function* recipes(url: string, step) {
  const name = bytes('name');
  const inLine = (count: number) => {
    const line = { key: bytes('name/'), range_end: bytes('name0') };
    const has = async () => Number((await step('kv/range', line)).answer.body.count ?? 0) === count;
    return vi.waitUntil(has, { timeout: 20_000, interval: 2 });
  };
  for (const ID of [161, 162, -163, 164]) await step('lease/grant', { ID, TTL: 600 });
  const held = await step('lock/lock', { name, lease: 161 });
  yield held;
  yield await step('lock/lock', { name, lease: 161 });
  yield await step('lock/lock', { name, lease: 9 });
  using impatient = open(url, 'lock/lock', { name, lease: 162 });
  await inLine(2);
  const patient = step('lock/lock', { name, lease: -163 });
  await inLine(3);
  impatient.close();
  await inLine(2);
  yield await step('lock/unlock', { key: held.answer.body.key });
  yield await patient;
  const expiring = step('lock/lock', { name, lease: 164 });
  await inLine(2);
  for (const ID of [164, -163]) await step('lease/revoke', { ID });
  yield await expiring;
  yield await step('lock/unlock');

  yield await step('election/leader', { name });
  const first = await step('election/campaign', { name, lease: 161, value: bytes('one') });
  yield first;
  const { leader } = first.answer.body;
  using observer = open(url, 'election/observe', { name });
  await observer.messages(1);
  const second = step('election/campaign', { name, lease: 162, value: bytes('two') });
  await inLine(2);
  yield await step('election/proclaim', { leader, value: bytes('still one') });
  await observer.messages(2);
  yield await step('election/leader', { name });
  yield await step('election/proclaim', { leader: { ...leader, rev: 2 }, value: bytes('stale') });
  yield await step('election/resign', { leader: { ...leader, rev: 2 } });
  yield await step('election/resign', { leader });
  // etcd answers with the revision at which the campaign began.
  yield { answer: (await second).answer.body.leader };
  yield { answer: comparable(await observer.messages(3)) };
  yield await step('election/proclaim', { leader, value: bytes('late') });
  for (const request of [{}, { leader: { lease: 161 } }]) yield await step('election/resign', request);
  yield await step('election/proclaim');
}
