import 'reflect-metadata';
import { createServer, type Server } from 'node:http';
import { serve } from '@hono/node-server';
import { Controller, Get, type MiddlewareConsumer, Module, Post, Req, Res } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import express from 'express';
import fastify from 'fastify';
import { Hono } from 'hono';
import Koa from 'koa';
import { type Middleware, toExpress, toFastify, toHono, toKoa, toNest } from '../../src/index.js';
import { type Member, portOf } from './cluster.js';

interface Listening {
  readonly port: number;
  close(): Promise<unknown>;
}

/** An application that shows the sum it holds, and adds the number that is posted. */
type Start = (member: Member, middleware: Middleware) => Promise<Listening>;

function listen(server: Server): Promise<Listening> {
  return new Promise((resolve) => {
    server.listen(0, '127.0.0.1', () => {
      const close = (): Promise<void> =>
        new Promise((closed) => {
          server.close(() => closed());
          server.closeAllConnections();
        });
      resolve({ port: portOf(server.address()), close });
    });
  });
}

const add = ({ node }: Member, text: string): Promise<{ value: number }> => node.apply(Number(text));

async function bodyOf(message: AsyncIterable<Buffer>): Promise<string> {
  const chunks: Buffer[] = [];
  for await (const chunk of message) chunks.push(chunk);
  return Buffer.concat(chunks).toString();
}

const onExpress: Start = (member, middleware) => {
  const app = express();
  app.use(toExpress(middleware));
  app.use(express.text());
  app.get('/sum', (_, response) => void response.send(String(member.machine.query())));
  app.post('/sum', async (request, response) => {
    response.send(String((await add(member, String(request.body))).value));
  });
  return listen(createServer(app));
};

const onFastify: Start = async (member, middleware) => {
  const app = fastify();
  app.addHook('onRequest', toFastify(middleware));
  app.get('/sum', () => String(member.machine.query()));
  app.post('/sum', async ({ body }) => String((await add(member, String(body))).value));
  await app.listen({ port: 0, host: '127.0.0.1' });
  return { port: portOf(app.server.address()), close: () => app.close() };
};

const onHono: Start = (member, middleware) => {
  const app = new Hono();
  app.use(toHono(middleware));
  app.get('/sum', (context) => context.text(String(member.machine.query())));
  app.post('/sum', async (context) => context.text(String((await add(member, await context.req.text())).value)));
  return new Promise((resolve) => {
    const server = serve({ fetch: app.fetch, port: 0, hostname: '127.0.0.1' }, ({ port }) => {
      const close = (): Promise<void> =>
        new Promise((closed) => {
          server.close(() => closed());
          (server as Server).closeAllConnections();
        });
      resolve({ port, close });
    });
  });
};

const onKoa: Start = (member, middleware) => {
  const app = new Koa();
  app.use(toKoa(middleware));
  app.use(async (context) => {
    if (context.method === 'GET') context.body = String(member.machine.query());
    else context.body = String((await add(member, await bodyOf(context.req))).value);
  });
  return listen(createServer(app.callback()));
};

const onNest: Start = async (member, middleware) => {
  // Written out, because the tests' compiler knows no decorators.
  class Sums {
    show(): string {
      return String(member.machine.query());
    }
    async add(request: AsyncIterable<Buffer>, response: { end(text: string): void }): Promise<void> {
      response.end(String((await add(member, await bodyOf(request))).value));
    }
  }
  Get('sum')(Sums.prototype, 'show', Object.getOwnPropertyDescriptor(Sums.prototype, 'show')!);
  Post('sum')(Sums.prototype, 'add', Object.getOwnPropertyDescriptor(Sums.prototype, 'add')!);
  Req()(Sums.prototype, 'add', 0);
  Res()(Sums.prototype, 'add', 1);
  Controller()(Sums);
  class App {
    configure(consumer: MiddlewareConsumer): void {
      consumer.apply(toNest(middleware)).forRoutes('*path');
    }
  }
  Module({ controllers: [Sums] })(App);
  const app = await NestFactory.create(App, { logger: false, bodyParser: false });
  await app.listen(0, '127.0.0.1');
  return { port: portOf(app.getHttpServer().address()), close: () => app.close() };
};

export const frameworks: Readonly<Record<string, Start>> = {
  Express: onExpress,
  Fastify: onFastify,
  Hono: onHono,
  Koa: onKoa,
  Nest: onNest,
};
