import { once } from 'node:events';
import { createServer, type IncomingMessage, request, type ServerResponse } from 'node:http';
import { onTestFinished } from 'vitest';

type Answer = (response: ServerResponse, message: IncomingMessage) => unknown;

const answer =
  (status: number, type: string, body: string): Answer =>
  (response) =>
    response.writeHead(status, { 'Content-Type': type }).end(body);

const page = '<!doctype html><h1>Sign in</h1>';
const errorsOf = (status: number): [string, Answer][] => [
  [`${status} with HTML`, answer(status, 'text/html', page)],
  [`${status} with JSON`, answer(status, 'application/json', '{"message":"no","healthy":false}')],
  [`${status} with a problem`, answer(status, 'application/problem+json', '{"code":"DENIED","detail":"no"}')],
];

/** What gateways, ingresses and login pages respond with, by name. */
export const foreignAnswers: Readonly<Record<string, Answer>> = {
  ...Object.fromEntries([200, 401, 403, 404, 413, 429, 502, 503, 504].flatMap(errorsOf)),
  '200 with text': answer(200, 'text/plain', 'OK'),
  '200 with an empty list': answer(200, 'application/json', '[]'),
  '200 with other bytes': answer(200, 'application/octet-stream', page),
  '200 with other events': answer(200, 'text/event-stream', 'id: 1\ndata: {}\n\n'),
  '200 with half of its JSON': answer(200, 'application/json', '{"index":1,'),
  '503 with half of its problem': answer(503, 'application/problem+json', '{"code":"RAFT_'),
  '204': (response) => response.writeHead(204).end(),
  'a redirect to a login page': (response) => response.writeHead(302, { Location: '/login?state=secret' }).end(),
  'a broken connection': (response) =>
    response.writeHead(200, { 'Content-Type': 'application/json' }).write('{"index":', () => response.destroy()),
};

/** An HTTP proxy in front of the admin API at `target`, for the duration of a test. */
export async function startGateway(target: string) {
  const { origin, pathname } = new URL(target);
  const gateway = {
    url: '',
    /** How it answers a request itself; undefined passes the request on. */
    answerFor: (_: IncomingMessage): Answer | undefined => undefined,
    /** Headers that it removes from the member's responses. */
    hides: [] as string[],
  };
  const server = createServer((message, response) => {
    const own = message.url.startsWith('/login') ? answer(200, 'text/html', page) : gateway.answerFor(message);
    if (own !== undefined) return void own(response, message);
    const passed = request(origin + message.url, { method: message.method, headers: message.headers }, (result) => {
      for (const name of gateway.hides) delete result.headers[name];
      result.pipe(response.writeHead(result.statusCode, result.headers));
    });
    message.pipe(passed.on('error', () => response.destroy()));
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => server.close().closeAllConnections());
  gateway.url = `http://127.0.0.1:${server.address().port}${pathname}`;
  return gateway;
}
