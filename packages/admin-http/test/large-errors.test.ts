import { CommandRejected } from '@raft/core';
import { expect, it } from 'vitest';
import { startServer } from './support/single-node.js';

const long = 'x'.repeat(1_000_000);
const manyKeys = Object.fromEntries(Array.from({ length: 50_000 }, (_, n) => [`key${n}`, 0]));

async function errorFor(path, body, stateMachine?) {
  const { server } = await startServer({}, stateMachine);
  const text = await (await fetch(server.url + path, { method: 'POST', body })).text();
  return { length: text.length, ...JSON.parse(text) };
}

it.each([
  ['an unknown key', '/apply', JSON.stringify({ [long]: 1 })],
  ['many unknown keys', '/read', JSON.stringify(manyKeys)],
  ['a duplicate key', '/apply', `{"${long}":1,"${long}":2}`],
  ['a number that would be rounded', '/apply', `1.${'1'.repeat(1_000_000)}`],
  ["a command's unknown type", '/apply', JSON.stringify({ command: { type: long } })],
  ["a query's unknown type", '/read', JSON.stringify({ query: { type: long } })],
])('the error for %s does not repeat all of it', async (_, path, body) => {
  const { status, length } = await errorFor(path, body);
  expect(status).toBeOneOf([400, 422]);
  expect(length).toBeLessThan(10_000);
});

it('a long message keeps its cause and its next step', async () => {
  const { detail } = await errorFor('/apply', JSON.stringify({ command: 1, ['😀'.repeat(100_000)]: 1 }));
  expect(detail).toMatch(/^the body: Unrecognized key: .* … .*To send any command, use \{"command": …\}$/);
  expect(detail.isWellFormed()).toBe(true);
});

const moderate = 'x'.repeat(15_000);

it.each([
  ['arrives whole', moderate, { reason: { command: moderate } }],
  ['is named as left out if it is too large', moderate + moderate, { omitted: 'reason: more than 16000 characters' }],
])("a rejection's reason %s", async (_, command, expected) => {
  const machine = {
    apply({ command }) {
      throw new CommandRejected('no', { command });
    },
    async *snapshot() {},
    async restore() {},
  };
  const { details } = await errorFor('/apply', JSON.stringify({ command }), machine);
  expect(details).toEqual({ index: expect.any(Number), ...expected });
});
