/**
 * One node of the cluster as a process of its own:
 *
 *     node dist/node.js CONFIG.yaml
 *
 * It logs one JSON object per line to standard output. SIGHUP reloads the configuration. SIGTERM and SIGINT stop it
 * gracefully, and it also stops when its parent process ends.
 */

import { isLoopbackHost } from '@raft/base/helpers';
import { type NodeProgram, runNodeProcess } from '@raft/cli';
import { boundedLogger, RaftError } from '@raft/core';
import { rejectForeignHosts, toExpress } from '@raft/middleware';
import { Router } from 'express';
import { httpConfigOf, urlOf } from './config.js';
import { createApp } from './http/app.js';
import { authentication } from './http/authentication.js';
import { kvRoutes } from './http/kv-routes.js';
import { HttpServer } from './http/server.js';
import { statusRoutes } from './http/status-routes.js';
import { watchRoutes } from './http/watch-routes.js';
import { jsonLogger } from './log.js';
import { makeService } from './service.js';
import { exportTraces } from './tracing.js';

// Writes to a file or a pipe are synchronous, so the last lines before a crash are kept.
const logger = jsonLogger((line) => process.stdout.write(line));
// A log that cannot be written loses lines, and must not end the node.
process.stdout.on('error', () => {});

await runNodeProcess(createProgram, logger);

async function createProgram(): Promise<NodeProgram> {
  const [, , path] = process.argv;
  if (path === undefined) throw new Error('usage: node dist/node.js CONFIG.yaml');
  // A supervisor may ask for a reload during the start. By default that signal ends a process.
  process.on('SIGHUP', () => {});
  const sendLastSpans = await exportTraces(process.env);
  const service = await makeService(path, logger);
  const { node, kv } = service;
  const config = httpConfigOf(node.sections);
  const log = logger.child({ node: node.nodeId });
  const { host, port } = config;
  const { enable_auth, allow_unauthenticated } = node.config.admin_api;
  if (!enable_auth && !allow_unauthenticated && !isLoopbackHost(host)) {
    await node.stop();
    const next = 'set admin_api.enable_auth, listen on 127.0.0.1, or set admin_api.allow_unauthenticated';
    throw new Error(`anyone who reaches ${host}:${port} could read and change the data: ${next}`);
  }
  const endWatches = new AbortController();
  const routers = [kvRoutes(kv, config), watchRoutes(kv, config, endWatches.signal), statusRoutes(service)];
  let http: HttpServer | undefined;
  // The node logs the outcome of a reload.
  process.on('SIGHUP', () => void node.reload().catch(() => {}));

  async function start(): Promise<void> {
    await service.start();
    const { admission } = node;
    if (admission !== undefined) routers.unshift(authentication(admission));
    else if (!allow_unauthenticated) routers.unshift(Router().use(toExpress(rejectForeignHosts())));
    const url = urlOf(config, admission?.tls ? 'https' : 'http');
    http = new HttpServer(createApp(routers, boundedLogger(log), node.nodeId), admission?.tls);
    try {
      await http.listen(host, port);
    } catch (error) {
      await node.stop({ graceful: false });
      throw new Error(`cannot serve ${url}: ${describeListenError(error)}`, { cause: error });
    }
    log.info({ url, pid: process.pid }, 'serving');
  }

  const stop: NodeProgram['stop'] = async (options) => {
    endWatches.abort();
    await http?.close(options.timeoutMs);
    await node.stop(options);
    await sendLastSpans().catch((error: unknown) => log.warn({ err: error }, 'the last spans were not sent'));
  };
  return { node, start, stop };
}

function describeListenError(error: unknown): string {
  const { code } = error as NodeJS.ErrnoException;
  if (code === 'EADDRINUSE') return 'the port is in use by another process';
  if (code === 'EACCES') return 'this user may not use the port';
  return RaftError.from(error).message;
}
