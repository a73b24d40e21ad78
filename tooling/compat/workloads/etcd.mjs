import { longMs } from './recipes.mjs';

/** @typedef {import('@raft/kv/etcd').EtcdRange} EtcdRange */

/** The ids that etcd's clients chose for their leases. One is beyond the safe integers, and one is negative. */
const leases = { snapshot: '9007199254740993', log: '-7' };

/** @type {(key: string, end: string, fields?: Partial<EtcdRange>) => EtcdRange} */
const range = (key, end, fields) => ({
  ...{ op: 'range', key, end, limit: 0, revision: 0, order: 'none', sortBy: 'key', keysOnly: false, countOnly: false },
  ...{ minModified: 0, maxModified: 0, minCreated: 0, maxCreated: 0, ...fields },
});

/** @type {import('@raft/kv/etcd').EtcdRead[]} */
export const etcdQueries = [
  range('\0', '\0'),
  range('\0', '\0', { revision: 1 }),
  range('\0', '\0', { revision: 8 }),
  { op: 'leases' },
  { op: 'clientUrls' },
  ...Object.values(leases).map((lease) => /** @type {const} */ ({ op: 'leaseKeys', lease })),
];

/**
 * Every command that `@raft/etcd-api` proposes, and every failure but that of a result which is too large.
 * @param {import('../checkout.mjs').Loader} load
 * @param {import('./index.mjs').GoldenNode} node
 * @param {import('./index.mjs').Round} round
 */
export async function writeEtcdKeys(load, node, round) {
  const { textOfBytes, writeEtcd } = await load('kv/etcd/index');
  const [at, end, lease] = [`${round}/etcd/`, `${round}/etcd0`, leases[round]];
  /** @type {(name: string, value: string | null, lease?: string | null) => import('@raft/kv/etcd').EtcdPut} */
  const put = (name, value, lease = '') => {
    const text = value === null ? null : textOfBytes(Buffer.from(value, 'latin1'));
    return { op: 'put', key: at + name, text, lease, previous: true };
  };
  /** @type {(field: import('@raft/kv/etcd').EtcdCompare['field'], is: '=' | '!=' | '<' | '>', operand: string) => import('@raft/kv/etcd').EtcdCompare} */
  const compare = (field, is, operand) => ({ key: `${at}json`, end: '', field, is, operand });
  const remove = /** @type {const} */ ({ op: 'delete', key: `${at}gone/`, end: `${at}gone0`, previous: true });
  const compactAt = round === 'snapshot' ? 3 : 4;
  /** @type {import('@raft/kv/etcd').EtcdWrite[]} */
  const requests = [
    put('json', '1'),
    put('json', '{ "spaced": 1.0 }'),
    put('text', 'not JSON'),
    put('\xff\x00binary', '\x00\xfe'),
    put('absent', null),
    { op: 'grant', lease, ttlMs: longMs },
    { op: 'grant', lease, ttlMs: longMs },
    { op: 'grant', lease: '', ttlMs: longMs },
    put('leased', 'first', lease),
    put('leased', 'second', null),
    put('text', null, lease),
    put('leased', 'not written', '5'),
    { op: 'keepAlive', lease },
    { op: 'timeToLive', lease },
    { op: 'grant', lease: '6', ttlMs: longMs },
    put('revoked', '', '6'),
    { op: 'revoke', lease: '6' },
    {
      op: 'txn',
      compare: [compare('writes', '=', '2'), compare('created', '>', '0'), compare('lease', '=', '0')],
      success: [
        put('gone/a', 'a'),
        put('gone/b', 'b'),
        {
          op: 'txn',
          compare: [compare('text', '!=', '1'), compare('modified', '<', '1')],
          success: [],
          failure: [range(at, end, { order: 'descending', sortBy: 'modified', limit: 3 })],
        },
      ],
      failure: [],
    },
    remove,
    { op: 'compact', revision: compactAt },
    { op: 'compact', revision: compactAt },
    { op: 'compact', revision: 1_000_000 },
    { op: 'advertise', member: 'n1', url: `http://${round}.example:2379`, members: ['n1'] },
  ];
  for (const request of requests) await writeEtcd(node, request);
  return { lease };
}
