import { createServer } from 'node:http';
import { createAdaptorServer } from '@hono/node-server';
import express from 'express';
import session from 'express-session';
import { Hono } from 'hono';
import { setCookie } from 'hono/cookie';
import { expect, it, onTestFinished } from 'vitest';
import { forward, rejectForeignHosts, requireLeader, toExpress, toHono } from '../src/index.js';
import { exchange, listen, nodeIn } from './support/http.js';

async function serve(server) {
  const listening = await listen(server);
  onTestFinished(listening.close);
  return listening;
}

const forwardTo = ({ url }) => requireLeader(nodeIn('follower'), { mode: 'forward', urlOf: () => url });
const cookiesOf = ({ headers }) => headers['set-cookie'].map((cookie) => cookie.split(';')[0]);
const echoSender = () => serve(createServer(({ headers }, response) => response.end(headers['x-forwarded-for'])));

it("a rolling session before the rule does not undo the leader's login", async () => {
  const store = new session.MemoryStore();
  const application = (rule) =>
    express()
      .use(session({ store, secret: 's', rolling: true, resave: false, saveUninitialized: true }), toExpress(rule))
      .post('/login', (request, response) =>
        request.session.regenerate(() => {
          request.session.user = 'ann';
          response.end();
        }),
      )
      .use((request, response) => response.send(request.session.user ?? 'a guest'));
  const leader = await serve(createServer(application(requireLeader(nodeIn('leader')))));
  const follower = await serve(createServer(application(forwardTo(leader))));
  const [guest] = cookiesOf(await exchange(leader));
  const cookies = cookiesOf(await exchange(follower, { path: '/login', headers: { cookie: guest } }));
  expect((await exchange(follower, { headers: { cookie: cookies.at(-1) } })).text).toBe('ann');
});

it("Hono's middleware adds cookies to a forwarded response, but replaces none of the leader's", async () => {
  const leader = await serve(createServer((_, response) => response.setHeader('set-cookie', 'id=new').end()));
  const app = new Hono().use(
    async (context, next) => {
      await next();
      setCookie(context, 'id', 'old');
      setCookie(context, 'seen', 'yes');
    },
    toHono(forwardTo(leader)),
  );
  const follower = await serve(createAdaptorServer({ fetch: app.fetch, overrideGlobalObjects: false }));
  expect(cookiesOf(await exchange(follower))).toEqual(['id=new', 'seen=yes']);
});

it.each([
  ['Deno', { remoteAddr: { hostname: '10.0.0.5' } }, '10.0.0.5'],
  ['Bun', { requestIP: () => ({ address: '10.0.0.5' }) }, '10.0.0.5'],
  ['a runtime that names no sender', undefined, 'unknown'],
])('Hono on %s appends the sender', async (_, env, sender) => {
  const app = new Hono().use(toHono(forwardTo(await echoSender())));
  const response = await app.request('/', { method: 'POST', headers: { 'x-forwarded-for': '10.0.0.7' } }, env);
  expect(await response.text()).toBe(`10.0.0.7, ${sender}`);
});

it("without an adapter, the client's own X-Forwarded-For is not the last entry", async () => {
  const request = new Request('http://shop.test/', { headers: { 'x-forwarded-for': '10.0.0.7' } });
  const response = await forward(request, (await echoSender()).url, { nodeId: 'b', timeoutMs: 10_000 });
  expect(await response.text()).toBe('10.0.0.7, unknown');
});

it.each([
  ['localhost:3000', undefined],
  ['127.0.0.1', undefined],
  ['[::1]:3000', undefined],
  ['shop.test', undefined],
  ['other.test', 403],
  ['localhost.other.test', 403],
  ['127.0.0.1.other.test', 403],
])('rejectForeignHosts answers the host %s with %s', async (host, status) => {
  const response = await rejectForeignHosts(['Shop.test'])(new Request(`http://${host}/`), { onResponse() {} });
  expect(response?.status).toBe(status);
});
