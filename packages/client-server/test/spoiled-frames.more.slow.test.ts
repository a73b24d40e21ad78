import { encodeBinaryFrame } from '@raft/wire/client';
import { expect, it } from 'vitest';
import { KvCluster } from '../../../tooling/vitest/kv-cluster.ts';
import { spoilEachField } from '../../../tooling/vitest/spoil.ts';
import { until } from '../../../tooling/vitest/virtual-clock.ts';
import { ClientServer } from '../src/index.ts';
import { call, command, messagesOf, operations, set } from './spoiled-frames-setup.ts';

async function start(ids = ['a']) {
  const cluster = await KvCluster.start(ids);
  const node = cluster.nodes.get('a');
  if (!node.isLeader) await node.transferLeadership('a');
  await node.apply(set);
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

it.each(Object.keys(messagesOf()))(
  'a wrong field in the message %s fails only its call or connection',
  async (type) => {
    await using world = await start();
    let sessions = 0;
    const valid = () => messagesOf(`s${sessions++}`, world.node.term)[type];
    expect((await world.send(valid()))[0]).not.toMatch(/error|closing/);
    await spoilEachField(valid(), (spoil) => world.send(spoil(valid())), { draws: 1 });
  },
);

it.each(Object.keys(operations))('a wrong argument or option of %s fails only its call', async (name) => {
  await using world = await start(/Node|stepDown/.test(name) ? ['a', 'b'] : ['a']);
  const [, , , args, options] = call(name, ...operations[name]);
  const send = (given) => world.send([['call', 1, name, given.args, given.options]]);
  expect(await send({ args, options })).toEqual(['return', 1, expect.toBeOneOf([expect.anything(), null])]);
  await spoilEachField({ args, options }, (spoil) => send(spoil({ args, options })), { draws: 1 });
});
