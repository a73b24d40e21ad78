import { connect } from '@raft/client';
import { forOperators } from '@raft/config/words';
import { CommandRejected } from '@raft/core';
import { expect, it, onTestFinished } from 'vitest';
import { startServer } from '../../admin-http/test/support/single-node.js';
import { raft } from './support/shell.js';

const text = 'maxConnections needs a nodeId: call removeNode() first';

const stateMachine = {
  validate({ type }) {
    if (type === 'invalid') throw new Error(text);
  },
  apply({ command }) {
    throw command.type === 'fatal' ? new Error(text) : new CommandRejected(text);
  },
  query() {
    throw new Error(text);
  },
  snapshot: () => new Uint8Array(),
  restore() {},
};

async function start(reword = forOperators) {
  const { node, server } = await startServer({ reword }, { ...stateMachine });
  const get = async (path) => (await fetch(server.url + path)).text();
  return { node, url: server.url, get, run: (...args) => raft([...args, '--endpoint', server.url]) };
}

it.each([
  ['apply', 'rejected'],
  ['apply', 'invalid'],
  ['read', 'any'],
])('the error of %s for the type %s reaches the client and the CLI unchanged', async (method, type) => {
  const { url, run } = await start();
  const client = await connect({ endpoints: [url] });
  onTestFinished(() => client.close());
  await expect(client[method]({ type })).rejects.toThrow(text);
  expect((await run(method, JSON.stringify({ type }))).notes).toContain(text);
});

it.each(['appUrl', 'storage'])('the added check %s keeps its name and its texts', async (name) => {
  const { node, get, run } = await start();
  node.addHealthCheck(name, () => ({ level: 'degraded', message: text, nextStep: 'see why()' }));
  const { out, notes } = await run('health', '-o', 'wide');
  const problem = `${name}: ${text}. Next: see why()`;
  expect(out).toContain(text);
  expect(out).toContain('see why()');
  expect(notes).toContain(problem);
  expect((await run('status')).notes).toContain(problem);
  expect(await get('/health/detailed')).toContain(text);
  expect(await get('/readyz?verbose')).not.toContain('max_connections');
});

it("an application's own reword still gets its text, so that it can remove secrets", async () => {
  const { node, get, run } = await start((message) => message.replace(text, 'redacted'));
  node.addHealthCheck('database', () => ({ level: 'degraded', message: text, nextStep: text }));
  for (const shown of [await get('/health/detailed'), (await run('status')).notes, (await run('apply', '{}')).notes]) {
    expect(shown).toContain('redacted');
    expect(shown).not.toContain(text);
  }
});

it('the error that has stopped a node is quoted unchanged', async () => {
  const { node, get } = await start();
  await Promise.allSettled([node.closed, node.apply({ type: 'fatal' })]);
  for (const path of ['/why', '/livez', '/health/detailed']) expect(await get(path)).toContain(text);
});

it.each([
  "the key 'app:nodeId:1' is missing",
  'ann may not read "the appUrl of a"',
  `the state machine failed on entry 3: ${text}. The node has stopped`,
])('only our advice is reworded after: %s', (quoting) => {
  const message = `${quoting}; run backup({ consistency: 'local' }) and removeNode('a')`;
  expect(forOperators(message)).toBe(`${quoting}; run \`raft backup FILE --stale\` and \`raft member remove a\``);
});
