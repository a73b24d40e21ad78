import type { INestApplication } from '@nestjs/common';
import express from 'express';
import fastify from 'fastify';
import { Hono } from 'hono';
import Koa from 'koa';
import { type Middleware, toExpress, toFastify, toHono, toKoa, toNest } from '../src/index.js';

declare const rule: Middleware;
declare const nest: INestApplication;

express().use(toExpress(rule));
nest.use(toNest(rule));
fastify().addHook('onRequest', toFastify(rule));
fastify().get('/', { onRequest: toFastify(rule) }, () => '');
fastify({ http2: true }).addHook('onRequest', toFastify(rule));
new Hono().use(toHono(rule));
new Koa().use(toKoa(rule));
