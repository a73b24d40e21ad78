import { bytes } from './cluster.ts';
import { open, post } from './gateway.ts';
import { comparable } from './gateway-conversation.ts';

const range = (key: string, end = '') => ({ key: bytes(key), range_end: bytes(end) });

/** Sets up users on a new, empty cluster through the gateway, and uses them. Yields each request with its answer. */
export async function* authConversation(url: string) {
  let headers = {};
  const step = async (path: string, request = {}) => {
    const { status, body } = await post(url, path, request, { headers });
    // etcd does not count the same changes.
    return { path, request, answer: comparable({ status, body: { ...body, authRevision: typeof body.authRevision } }) };
  };
  const steps = async function* (...requests) {
    for (const request of requests) yield await step(...request);
  };
  const logIn = async (name: string, password: string) => {
    const { token } = (await post(url, 'auth/authenticate', { name, password })).body;
    return { authorization: token };
  };
  const watch = async (keys: object) => {
    using stream = open(url, 'watch', { create_request: keys }, { headers });
    return { keys, answer: comparable(await stream.messages(1)) };
  };
  const grant = (perm: object | undefined, name = 'team') => ['auth/role/grant', { name, perm }];

  yield* steps(
    ['auth/status'],
    ['auth/enable'],
    ['auth/disable'],
    ...['user', 'role'].flatMap((kind) => ['add', 'get', 'delete'].map((verb) => [`auth/${kind}/${verb}`])),
    ['auth/user/changepw', { name: 'nobody' }],
    ['auth/user/add', { name: 'root', password: 'secret' }],
    ['auth/user/add', { name: 'root', options: { no_password: true } }],
    ['auth/enable'],
    ...['unknown', 'root', 'root'].map((role) => ['auth/user/grant', { user: 'root', role }]),
    ['auth/role/get', { role: 'root' }],
    ...['team', 'team', 'other', 'root'].map((name) => ['auth/role/add', { name }]),
    ['auth/user/add', { name: 'äpp', password: 'päss' }],
    ['auth/user/add', { name: 'certified', options: { no_password: true } }],
    ...['team', 'other'].map((role) => ['auth/user/grant', { user: 'äpp', role }]),
    ['auth/user/revoke', { name: 'certified', role: 'team' }],
    ...[undefined, {}, range('b', 'a'), range('', '\0')].map((perm) => grant(perm)),
    grant(range('a'), 'unknown'),
    grant({ permType: 'READ', ...range('own/', 'own0') }),
    grant({ permType: 'READWRITE', ...range('own/', 'own0') }),
    grant({ permType: 'WRITE', ...range('drop') }),
    grant(range('see', 'sefa')),
    grant(range('sefa', 'seg'), 'other'),
    grant(range('\xff', '\0')),
    ['auth/role/get', { role: 'team' }],
    ['auth/role/revoke', { role: 'team', ...range('own/') }],
    ['auth/role/revoke', { role: 'team' }],
    ['auth/user/list'],
    ['auth/role/list'],
    ['lease/grant', { ID: 1, TTL: 600 }],
    ['kv/put', { ...range('foreign'), lease: 1 }],
    ['auth/enable'],
    ...['äpp', 'nobody', 'certified'].map((name) => ['auth/authenticate', { name, password: 'wrong' }]),
  );

  const root = await logIn('root', 'secret');
  const app = await logIn('äpp', 'päss');
  for (headers of [{}, { authorization: 'forged.1' }, app, root]) {
    yield* steps(
      ['auth/status'],
      ['auth/enable'],
      ['auth/user/list'],
      ['auth/role/list'],
      ...['äpp', 'root', 'nobody'].map((name) => ['auth/user/get', { name }]),
      ...['team', 'unknown'].map((role) => ['auth/role/get', { role }]),
      ['auth/role/add', { name: 'team' }],
      ...['own/a', 'drop', 'see', 'foreign2'].flatMap((key) => [
        ['kv/put', range(key)],
        ['kv/put', { ...range(key), prev_kv: true }],
        ['kv/range', range(key)],
        ['kv/deleterange', { ...range(key), prev_kv: true }],
        ['kv/deleterange', range(key)],
      ]),
      ...[range('see', 'seg'), range('see', 'seh'), range('own/', '\0'), range('\xff\xff', '\0')].map((keys) => [
        'kv/range',
        keys,
      ]),
      ['kv/txn', { compare: [range('foreign')] }],
      ['kv/txn', { failure: [{ request_put: range('see') }] }],
      ['kv/txn', { compare: [range('see')], success: [{ request_put: range('own/b') }] }],
      ['kv/put', { ...range('own/leased'), lease: 1 }],
      ['lease/revoke', { ID: 1 }],
    );
    yield await watch(range('own/', 'own0'));
    yield await watch(range('foreign'));
    yield { answer: (await step('cluster/member/list')).answer.status };
  }

  const asApp = async function* (...requests) {
    headers = app;
    yield* steps(...requests);
    headers = root;
  };
  yield* asApp(['auth/user/changepw', { name: 'äpp', password: 'mine' }], ['auth/disable']);
  yield* steps(
    ['auth/user/delete', { name: 'root' }],
    ['auth/role/delete', { role: 'root' }],
    ['auth/user/revoke', { name: 'root', role: 'root' }],
    ['auth/role/revoke', { role: 'team', ...range('own/', 'own0') }],
    ['auth/role/delete', { role: 'other' }],
  );
  yield* asApp(['kv/range', range('own/a')], ['kv/range', range('see')], ['auth/user/get', { name: 'äpp' }]);
  yield* steps(['auth/user/changepw', { name: 'äpp', password: 'new' }]);
  yield* asApp(['kv/range', range('see')]);
  yield* steps(
    ...['päss', 'new'].map((password) => ['auth/authenticate', { name: 'äpp', password }]),
    ['auth/user/changepw', { name: 'äpp', passwort: 'misspelled' }],
    ...['', 'new'].map((password) => ['auth/authenticate', { name: 'äpp', password }]),
    ['auth/user/delete', { name: 'äpp' }],
    ['auth/disable'],
  );
  yield* asApp(['kv/range', range('foreign')], ['auth/authenticate', { name: 'root', password: 'secret' }]);
}
