import { readFileSync } from 'node:fs';
import { adminOperations, encodeBinaryFrame } from '@raft/base/client-protocol';
import { expect, it } from 'vitest';
import { KvCluster } from '../../../tooling/vitest/kv-cluster.ts';
import { spoilEachField, whole } from '../../../tooling/vitest/spoil.ts';
import { standIn } from '../../../tooling/vitest/stand-in.ts';
import { until } from '../../../tooling/vitest/virtual-clock.ts';
import { ClientServer } from '../src/index.ts';

const timeoutMs = 100;
const set = whole({ type: 'set', key: 'k', value: 1 });
const command = Buffer.from(JSON.stringify(set));
const watch = () => ['watch', 1, [{ prefix: '' }], { from: 1, progressIntervalMs: 50, credit: 1 }];
const call = (name, args = [], options = {}) => ['call', 1, name, args, { timeoutMs, ...options }];
/** A frame for each type of message. The other messages in it are left alone. */
const messagesOf = (session, term) => {
  const opened = ['session', session, 0, term, true];
  const fields = { forward: true, term, trace: '', requestId: 'r', urgent: false };
  return {
    session: [opened, whole(['apply', 1, 1, timeoutMs, [set]])],
    apply: [whole([...opened]), ['apply', 1, 1, timeoutMs, [set], fields]],
    commands: [
      whole([...opened]),
      ['commands', 1, 1, timeoutMs, { lengths: [command.length], inCodec: true }, whole({})],
    ],
    read: [
      ['read', 1, timeoutMs, [{ type: 'get', key: 'k' }], { consistency: 'bounded', maxStalenessMs: 500, minIndex: 1 }],
    ],
    watch: [watch()],
    credit: [whole(watch()), ['credit', 1, 1]],
    call: [call('why')],
    next: [whole(call('backup')), ['next', 1]],
    cancel: [whole(watch()), ['cancel', 1], whole(['index', 2])],
    index: [['index', 1]],
    ping: [['ping'], whole(['index', 2])],
  };
};

const guarded = { expectedIndex: undefined, dryRun: true };
const reaching = { ...guarded, reachTimeoutMs: 50 };
/** The arguments and options of each operation, for the leader `a`. */
const operations = {
  clusterInfo: [],
  stats: [],
  metrics: [],
  transportStats: [],
  health: [],
  healthCheck: [],
  why: [],
  configuration: [],
  readIndex: [],
  waitFor: [[1]],
  catchUp: [[], { consistency: 'bounded', maxStalenessMs: 500, minIndex: 1 }],
  barrier: [],
  addNode: [['x', 'memory', 9], { ...reaching, learner: true, metadata: { zone: 'z' } }],
  removeNode: [['x'], guarded],
  promoteNode: [['b'], reaching],
  demoteNode: [['b'], guarded],
  updateNode: [['b', 'memory', 98], guarded],
  replaceNode: [['b', 'memory', 98], reaching],
  replaceNodes: [[{ add: [{ id: 'x', address: 'memory', port: 9 }], remove: ['y'] }], reaching],
  transferLeadership: [['a'], { expectedLeader: 'a' }],
  stepDown: [],
  snapshot: [],
  updateConfig: [[{ applyTimeoutMs: 5_000 }]],
  backup: [[], { consistency: 'local' }],
  events: [[['log.committed']]],
};

async function start(ids = ['a']) {
  const cluster = await KvCluster.start(ids);
  const node = cluster.nodes.get('a');
  if (!node.isLeader) await node.transferLeadership('a');
  await node.apply(set);
  await standIn(cluster.network, { id: 'x', port: 9 });
  const server = new ClientServer(node, { metrics: async () => ({ body: '' }) });

  /** Sends a frame on a new connection. Resolves to its first response, and fails if there is none or a member has stopped. */
  async function send(messages) {
    const responses = [];
    const receive = (frame, sent) =>
      sent(responses.push(...JSON.parse(frame).filter(([type]) => !['status', 'event'].includes(type))));
    const connection = server.accept(
      { send: receive, pause() {}, resume() {}, close() {}, terminate() {} },
      { carriesBytes: true },
    );
    const text = JSON.stringify(messages);
    connection.receive(text.includes('["commands"') ? encodeBinaryFrame(text, [command]) : text);
    // A watch without credit, or with a distant start, rightly stays silent.
    if (text.includes('["watch"')) {
      await node.barrier();
      connection.receive('[["index",3]]');
    }
    await until(() => responses.length > 0, { what: 'a response' });
    connection.ended();
    for (const member of cluster.nodes.values()) expect(member.failure).toBe(null);
    expect(responses.map((response) => response.at(-1)?.code)).not.toContain('RAFT_INTERNAL');
    return responses[0];
  }
  return { node, send, [Symbol.asyncDispose]: () => cluster[Symbol.asyncDispose]() };
}

it('the tables have every message and operation', () => {
  const source = readFileSync(new URL('../../base/src/client-protocol/messages.ts', import.meta.url), 'utf8');
  const types = source
    .split('type ClientMessage')[1]
    .split('type NodeMessage')[0]
    .match(/(?<=type: ')\w+/g);
  expect(Object.keys(messagesOf()).sort()).toEqual(types.sort());
  expect(Object.keys(operations)).toEqual(Object.keys(adminOperations));
  for (const [name, { args = [], options = {} }] of Object.entries(adminOperations)) {
    const [given = [], fields = {}] = operations[name];
    expect([name, given.length, Object.keys(fields)]).toEqual([name, args.length, Object.keys(options)]);
  }
});

it.each(Object.keys(messagesOf()))(
  'a wrong field in the message %s fails only its call or connection',
  { tags: ['variant'] },
  async (type) => {
    await using world = await start();
    let sessions = 0;
    const valid = () => messagesOf(`s${sessions++}`, world.node.term)[type];
    expect((await world.send(valid()))[0]).not.toMatch(/error|closing/);
    await spoilEachField(valid(), (spoil) => world.send(spoil(valid())), { draws: 1 });
  },
);

it.each(Object.keys(operations))(
  'a wrong argument or option of %s fails only its call',
  { tags: ['variant'] },
  async (name) => {
    await using world = await start(/Node|stepDown/.test(name) ? ['a', 'b'] : ['a']);
    const [, , , args, options] = call(name, ...operations[name]);
    const send = (given) => world.send([['call', 1, name, given.args, given.options]]);
    expect(await send({ args, options })).toEqual(['return', 1, expect.toBeOneOf([expect.anything(), null])]);
    await spoilEachField({ args, options }, (spoil) => send(spoil({ args, options })), { draws: 1 });
  },
);
