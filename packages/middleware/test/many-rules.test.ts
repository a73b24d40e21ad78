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

it('a rule that begins after the client has gone is not aborted because an earlier rule ran', () => {
  const message = Object.assign(new IncomingMessage(new Socket()), { method: 'DELETE' });
  const response = new ServerResponse(message);
  const earlier = nodeRequest(message, response);
  response.emit('close');
  expect(earlier.signal.aborted).toBe(true);
  expect(nodeRequest(message, response).signal.aborted).toBe(false);
});
