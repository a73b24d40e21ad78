import 'reflect-metadata';
import { createServer } from 'node:http';
import fastifyCompress from '@fastify/compress';
import fastifyCookie from '@fastify/cookie';
import fastifyCors from '@fastify/cors';
import fastifySession from '@fastify/session';
import { createAdaptorServer } from '@hono/node-server';
import { bodyParser } from '@koa/bodyparser';
import koaCors from '@koa/cors';
import { All, Controller, Module, Req, Res } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import { FastifyAdapter } from '@nestjs/platform-fastify';
import compression from 'compression';
import cors from 'cors';
import express from 'express';
import expressSession from 'express-session';
import fastify from 'fastify';
import { Hono } from 'hono';
import { compress } from 'hono/compress';
import { getSignedCookie, setSignedCookie } from 'hono/cookie';
import { cors as honoCors } from 'hono/cors';
import Koa from 'koa';
import koaCompress from 'koa-compress';
import mount from 'koa-mount';
import { createSession } from 'koa-session';
import { type Middleware, toExpress, toFastify, toHono, toKoa, toNest } from '../../src/index.js';
import { type Listening, listen } from './http.js';

/** A request as the framework shows it to a handler. */
export interface Seen {
  readonly method: string;
  readonly url: string;
  /** The public origin, for an application that trusts proxies on loopback. */
  readonly origin: string;
  readonly headers: Record<string, unknown>;
  readonly body: unknown;
  readonly session: { user?: string };
}

export interface Answer {
  readonly status?: number;
  readonly headers?: Record<string, string>;
  readonly text?: string;
  /** A body that is sent piece by piece. */
  readonly stream?: AsyncIterable<string>;
}

type Handler = (seen: Seen) => Answer | Promise<Answer>;

/** Starts an application with its framework's usual CORS, compression, body parsers and sessions. `prefix` can be empty. */
type Start = (rule: Middleware, handle: Handler, prefix: string) => Promise<Listening>;

/** The origin that CORS allows. */
export const friend = 'http://ui.test';
const corsOptions = { origin: [friend], credentials: true };
const secret = 'a secret of more than thirty-two characters';

/** Sends the headers and each piece at once, as the README of `compression` asks. */
async function stream(response, { headers, stream }: Answer): Promise<void> {
  response.writeHead(200, headers).flushHeaders();
  for await (const piece of stream) {
    response.write(piece);
    response.flush?.();
  }
  response.end();
}

const expressSessions = () => expressSession({ secret, resave: false, saveUninitialized: false });

const expressHandler = (handle: Handler) => async (request, response) => {
  const { method, originalUrl: url, protocol, host, headers, body, session } = request;
  const answer = await handle({ method, url, origin: `${protocol}://${host}`, headers, body, session });
  if (answer.stream) return stream(response, answer);
  response
    .status(answer.status ?? 200)
    .set(answer.headers ?? {})
    .send(answer.text);
};

const onExpress: Start = (rule, handle, prefix) => {
  const routes = express.Router().use(toExpress(rule), express.json(), express.urlencoded(), express.text());
  routes.use(expressSessions(), expressHandler(handle));
  const app = express().set('trust proxy', 'loopback').use(cors(corsOptions), compression());
  return listen(createServer(app.use(prefix || '/', routes)));
};

const fastifyHandler = (handle: Handler) => async (request, reply) => {
  const { method, url, protocol, host, headers, body, session } = request;
  const answer = await handle({ method, url, origin: `${protocol}://${host}`, headers, body, session });
  if (answer.stream) return stream(reply.hijack().raw, answer);
  return reply
    .code(answer.status ?? 200)
    .headers(answer.headers ?? {})
    .send(answer.text);
};

const fastifySessions = (app) =>
  app
    .register(fastifyCookie)
    .register(fastifySession, { secret, saveUninitialized: false, cookie: { secure: 'auto' } });

const onFastify: Start = async (rule, handle, prefix) => {
  const app = fastify({ trustProxy: 'loopback' });
  await app.register(fastifyCors, corsOptions);
  await app.register(fastifyCompress);
  const routes = (scope, _, done) => {
    scope.addHook('onRequest', toFastify(rule));
    fastifySessions(scope).all('/:name', fastifyHandler(handle));
    done();
  };
  await app.register(routes, { prefix }).ready();
  return listen(app.server);
};

const onHono: Start = (rule, handle, prefix) => {
  const routes = new Hono().use(toHono(rule)).all('*', async (context) => {
    const { req } = context;
    const { pathname, search, host, protocol } = new URL(req.url);
    const headers = req.header();
    // Hono has no setting for proxies, and its sessions are signed cookies.
    const origin = `${headers['x-forwarded-proto'] ?? protocol.slice(0, -1)}://${headers['x-forwarded-host'] ?? host}`;
    const user = await getSignedCookie(context, secret, 'user');
    const session = { user };
    const isJson = headers['content-type'] === 'application/json' && !headers['content-encoding'];
    const body = await (isJson ? req.json() : req.text());
    const answer = await handle({ method: req.method, url: pathname + search, origin, headers, body, session });
    if (session.user !== user) await setSignedCookie(context, 'user', session.user, secret);
    const pieces = answer.stream && ReadableStream.from(answer.stream).pipeThrough(new TextEncoderStream());
    return context.body(pieces ?? answer.text ?? null, answer.status ?? 200, answer.headers);
  });
  const app = new Hono().use(honoCors(corsOptions), compress()).route(prefix || '/', routes);
  return listen(createAdaptorServer({ fetch: app.fetch }));
};

const onKoa: Start = (rule, handle, prefix) => {
  const app = new Koa({ proxy: true, keys: [secret] });
  const routes = new Koa().use(toKoa(rule)).use(bodyParser({ enableTypes: ['json', 'form', 'text'] }));
  routes.use(createSession(app)).use(async (context) => {
    const { method, originalUrl: url, protocol, host, headers, request, session } = context;
    const answer = await handle({ method, url, origin: `${protocol}://${host}`, headers, body: request.body, session });
    context.status = answer.status ?? 200;
    context.set(answer.headers ?? {});
    if (!answer.stream) {
      context.body = answer.text;
      return;
    }
    context.respond = false;
    await stream(context.res, answer);
  });
  app.use(koaCors({ origin: friend, credentials: true })).use(koaCompress());
  return listen(createServer(app.use(mount(prefix || '/', routes)).callback()));
};

/** A module whose controller passes every request to `handler`. Written out, because the tests' compiler knows no decorators. */
export function nestModule(handler, configure?: (consumer) => void) {
  class Everything {
    handle(request, response) {
      return handler(request, response);
    }
  }
  All(':name')(Everything.prototype, 'handle', Object.getOwnPropertyDescriptor(Everything.prototype, 'handle'));
  Req()(Everything.prototype, 'handle', 0);
  Res()(Everything.prototype, 'handle', 1);
  Controller()(Everything);
  class App {
    configure(consumer): void {
      configure?.(consumer);
    }
  }
  Module({ controllers: [Everything] })(App);
  return App;
}

const onNest: Start = async (rule, handle, prefix) => {
  const app = await NestFactory.create(nestModule(expressHandler(handle)), { logger: false });
  app.set('trust proxy', 'loopback');
  app.setGlobalPrefix(prefix).enableCors(corsOptions);
  await app.use(compression(), toNest(rule), expressSessions()).init();
  return listen(app.getHttpServer());
};

const onNestWithFastify: Start = async (rule, handle, prefix) => {
  const adapter = new FastifyAdapter({ trustProxy: 'loopback' });
  const app = await NestFactory.create(nestModule(fastifyHandler(handle)), adapter, { logger: false });
  app.setGlobalPrefix(prefix).enableCors(corsOptions);
  await app.register(fastifyCompress);
  app.use(toNest(rule));
  await fastifySessions(adapter.getInstance());
  await app.init();
  await adapter.getInstance().ready();
  return listen(app.getHttpServer());
};

export const frameworks: Readonly<Record<string, Start>> = {
  Express: onExpress,
  Fastify: onFastify,
  Hono: onHono,
  Koa: onKoa,
  Nest: onNest,
  'Nest on Fastify': onNestWithFastify,
};
