import { IncomingMessage, ServerResponse } from 'node:http';
import { Socket } from 'node:net';
import { expect, it } from 'vitest';
import { nodeRequest } from '../src/index.js';

it('the rules of a request share one listener, and all learn that the client has gone', () => {
  const message = Object.assign(new IncomingMessage(new Socket()), { method: 'GET' });
  const response = new ServerResponse(message);
  const requests = Array.from({ length: 12 }, () => nodeRequest(message, response));
  expect(response.listenerCount('close')).toBe(1);
  expect(requests.some(({ signal }) => signal.aborted)).toBe(false);
  response.emit('close');
  expect(requests.every(({ signal }) => signal.aborted)).toBe(true);
});
