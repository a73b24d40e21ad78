/** What the suite `interfaces` measures, and beside what. */
import { whole } from '../lib/numbers.mjs';
import { payloadOf } from './parts.mjs';
import { etcd, on, overHttp, redis, service, setup, uncounted, withoutClients } from './sides.mjs';

/**
 * @typedef {import('./sides.mjs').Side} Side
 * @typedef {[folder: string, name: string]} Feature a package, and a public name in its build
 * @typedef {object} Row
 * @property {string} id for `--rows`
 * @property {string} label
 * @property {Side} ours
 * @property {[label: string, side: Side]} beside its floor or peer
 * @property {number} [clients] default 32
 * @property {number} [records]
 * @property {boolean} [isLarge]
 * @property {import('../lib/measure.mjs').Operation} [operation] default `put`
 * @property {number} [longer] multiplies the window, so that it has several of the row's rarest steps
 * @property {Feature} [needs] another checkout without it is left out of the row
 */

/** @typedef {Pick<Row, 'id' | 'label' | 'operation' | 'isLarge' | 'clients'>} Variant */

const large = { isLarge: true, clients: 8 };
/** @type {Variant} */
const read = { id: 'read', label: 'read', operation: 'get' };
/** @type {Variant} */
const write = { id: 'write', label: 'write' };
/** @type {Variant} */
const largeRead = { ...read, ...large, id: 'read-large', label: 'read of 46 kB' };
/** @type {Variant} */
const largeWrite = { ...large, id: 'write-large', label: 'write of 46 kB' };

/** @param {Row} row @param {(Variant & Partial<Row>)[]} variants @returns {Row[]} */
const each = (row, variants) =>
  variants.map((one) => ({ ...row, ...one, id: `${row.id}-${one.id}`, label: `${row.label}: ${one.label}` }));

/** @param {number} records @param {number} [longer] */
const among = (records, longer = 1) => ({ id: `${records}`, label: `${whole(records)} records`, records, longer });

/** @param {string} path @param {object} json */
const post = (path, json) => ({ method: 'POST', path, body: JSON.stringify(json) });

/** @param {import('./sides.mjs').Place} place */
const adminCall = (place) =>
  place.reads
    ? post('/consensus/read', { query: { type: 'get', key: 'read' } })
    : post('/consensus/apply', { command: { type: 'set', key: 'written', value: payloadOf(place) } });

/** @param {import('./sides.mjs').SetupName} name */
const toApplication = (name) =>
  on(
    uncounted(setup('application')),
    overHttp(name, (place) => (place.reads ? { method: 'GET', path: '/orders' } : post('/orders', payloadOf(place)))),
  );

/** @type {Feature} */
const effects = ['state-machine', 'CommandTransaction'];

const page = () => ({ method: 'GET', path: '/' });
const login = { method: 'POST', path: '/login' };
const start = { clients: 1, longer: 2 };

/** @type {Row[]} */
export const rows = [
  ...each(
    {
      id: 'class',
      label: "A class's command",
      ours: setup('class'),
      beside: ['a counter', setup('counter')],
      clients: 64,
    },
    [among(100_000)],
  ),
  ...each(
    {
      id: 'definition',
      label: "A definition's command",
      ours: setup('definition'),
      beside: ['the class', setup('class')],
      clients: 64,
    },
    [among(10), among(16_000, 3), among(100_000, 8)],
  ),
  {
    id: 'timer',
    label: "A command that sets a timer, and the timer's command",
    ours: setup('timers'),
    beside: ['one command', setup('revision')],
    records: 10_000,
    needs: effects,
  },
  {
    id: 'event',
    label: 'A command with an event, until a watcher has it',
    ours: on(setup('memberWithRecords'), setup('events')),
    beside: ['a stream of Redis', on(redis, setup('redisEvents'))],
    records: 10_000,
    needs: effects,
  },
  {
    id: 'machine',
    label: "A definition's command through `@raft/client`",
    ours: on(setup('memberWithRecords'), setup('machineClient')),
    beside: ["the map's write", on(setup('member'), setup('recordsClient'))],
    records: 10_000,
    needs: ['client', 'UntypedMachine'],
  },
  ...each(
    {
      id: 'map',
      label: 'The map of `joinCluster`',
      ours: setup('map'),
      beside: ['a `Map` on a `RaftNode`', setup('texts')],
    },
    [read, write, largeRead, largeWrite],
  ),
  ...each(
    {
      id: 'history',
      label: 'The map with the history of its backups',
      ours: setup('mapWithHistory'),
      beside: ['the map without', setup('map')],
      needs: ['config', 'history_size'],
      longer: 2,
    },
    [write, largeWrite],
  ),
  ...each(
    {
      id: 'client',
      label: '`@raft/client`',
      ours: on(setup('member'), setup('client')),
      beside: ['Redis', on(redis, setup('redisClient'))],
    },
    [read, write, largeWrite],
  ),
  ...each(
    {
      id: 'admin',
      label: 'Admin API',
      ours: overHttp('admin', adminCall),
      beside: ['`node:http`', overHttp('bareAdmin', adminCall)],
    },
    [read, write, largeWrite],
  ),
  ...each(
    {
      id: 'forward',
      label: 'Forwarding',
      ours: toApplication('forwarding'),
      beside: ['a plain proxy', toApplication('proxy')],
    },
    [write, largeWrite],
  ),
  ...each(
    { id: 'etcd', label: 'etcd API', ours: withoutClients(service('etcd3')), beside: ['etcd', withoutClients(etcd)] },
    [read, write],
  ),
  {
    id: 'lock',
    label: 'A lock that 8 callers contend for',
    ours: service('@raft/client'),
    beside: ['etcd', etcd],
    operation: 'election',
    clients: 8,
  },
  {
    id: 'queue',
    label: 'A job, pushed and handled',
    ours: on(setup('member'), setup('queue')),
    beside: ['BullMQ', on(redis, setup('redisQueue'))],
  },
  ...each({ id: 'keyv', label: 'Keyv', ours: setup('keyv'), beside: ['Redis', on(redis, setup('redisKeyv'))] }, [
    read,
    write,
    largeRead,
  ]),
  ...each(
    {
      id: 'session',
      label: 'A request with a session',
      ours: overHttp('sessions', page, login),
      beside: ['Redis', on(redis, overHttp('redisSessions', page, login))],
    },
    [read, write],
  ),
  {
    id: 'rate-limit',
    label: 'A request with a rate limit',
    ours: overHttp('limit', page),
    beside: ['Redis', on(redis, overHttp('redisLimit', page))],
  },
  {
    ...start,
    id: 'cli-version',
    label: '`raft --version`',
    ours: setup('version'),
    beside: ["Node's start", setup('node')],
  },
  {
    ...start,
    id: 'cli-status',
    label: '`raft status`',
    ours: on(uncounted(setup('member')), setup('status')),
    beside: ["Node's start", setup('node')],
  },
  ...each(
    {
      ...start,
      id: 'restart',
      label: 'A restart and stop',
      ours: setup('restart'),
      beside: ['Node reads a JSON file', setup('readFile')],
    },
    [among(10), among(100_000)],
  ),
];
