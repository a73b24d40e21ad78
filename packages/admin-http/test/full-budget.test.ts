/** What a request does while the unsent responses of another connection fill the server's budget. */
import { EventEmitter } from 'node:events';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { ByteBudget } from '@raft/base/internal';
import { KvStateMachine } from '@raft/kv';
import { expect, it, onTestFinished, vi } from 'vitest';
import { Exchange, exchanges } from '../src/http/exchange.js';
import { startApi } from './support/single-node.js';

const MiB = 1024 * 1024;

async function startFull() {
  const { api } = await startApi();
  const budget = new ByteBudget({ maxBufferedBytes: 2 * MiB });
  const other = budget.open(() => {});
  const own = budget.open(() => {});
  onTestFinished(() => void [other.close(), own.close()]);
  other.queue(2 * MiB);
  const response = new EventEmitter();
  function send(path, body = undefined) {
    const request = new Request(`http://localhost/consensus${path}`, body && { method: 'POST', body });
    exchanges.set(request, new Exchange(budget, own, response));
    return api.fetch(request).then(({ status }) => status);
  }
  return { budget, response, send, drain: () => other.sent(2 * MiB) };
}

async function afterManyTurns(pending) {
  for (let i = 0; i < 50; i++) await nextTurn();
  return Promise.race([pending, 'waits']);
}

it.each(['/nodes', '/status'])('the response to %s waits for room', async (path) => {
  const { send, drain } = await startFull();
  const status = send(path);
  expect(await afterManyTurns(status)).toBe('waits');
  drain();
  expect(await status).toBe(200);
});

it('a query does not run until there is room for its result', async () => {
  const query = vi.spyOn(KvStateMachine.prototype, 'query');
  onTestFinished(() => query.mockRestore());
  const { send, drain } = await startFull();
  const status = send('/read', '{"query":{"type":"get","key":"k"},"consistency":"local"}');
  expect([await afterManyTurns(status), query.mock.calls.length]).toEqual(['waits', 0]);
  drain();
  expect([await status, query.mock.calls.length]).toEqual([200, 1]);
});

it('a probe does not wait', async () => {
  expect(await (await startFull()).send('/livez')).toBe(200);
});

it('a request whose connection has closed leaves nothing in the budget', async () => {
  const { budget, response, send, drain } = await startFull();
  const status = send('/nodes');
  await afterManyTurns(status);
  response.emit('close');
  drain();
  await status;
  expect(budget.heldBytes).toBe(0);
});
